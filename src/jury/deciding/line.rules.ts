// Where the budget or the places end. The page and its script both use this.

export const choices = ['chosen', 'waiting', 'refused', 'later'] as const;
export type Choice = (typeof choices)[number];

export interface LineRow {
  /** Rows come sorted by it, and equals are tied. Null for one without a score, which is on neither side. */
  readonly order: number | null;
  /** Its amount in cents, or 1 for a place. */
  readonly size: bigint;
  /** Null while nothing is chosen for it. */
  readonly choice: Choice | null;
}

/** `aside`: taken out by the manager, although a lower one is chosen. `tied`: only some of its equals fit. */
export type Side = 'above' | 'tied' | 'below' | 'aside' | 'unranked';

/** The line stops at the first rank that does not fit whole: a smaller request further down does not pass it. */
export function sidesOf(
  rows: readonly LineRow[],
  limit: bigint | null,
  isAside: (index: number) => boolean = passedOver(rows),
): Side[] {
  const sides = rows.map((row, index): Side => {
    if (row.order === null) return 'unranked';
    return isAside(index) ? 'aside' : 'below';
  });
  const contenders = rows.flatMap((row, index) => (sides[index] === 'below' ? [{ ...row, index }] : []));
  let left = limit === null ? null : limit - totalOf(rows.filter((row) => row.order === null));
  for (const equals of Map.groupBy(contenders, (row) => row.order).values()) {
    const room = left;
    const size = equals.reduce((sum, row) => sum + row.size, 0n);
    if (room !== null && size > room) {
      if (equals.some((row) => row.size <= room)) for (const { index } of equals) sides[index] = 'tied';
      break;
    }
    for (const { index } of equals) sides[index] = 'above';
    left = room === null ? null : room - size;
  }
  return sides;
}

function passedOver(rows: readonly LineRow[]): (index: number) => boolean {
  const last = rows.findLast((row) => row.choice === 'chosen' && row.order !== null)?.order ?? 0;
  return (index) => {
    const { order = null, choice = null } = rows[index] ?? {};
    return order !== null && order < last && choice !== null && choice !== 'chosen';
  };
}

export function totalOf(rows: readonly LineRow[]): bigint {
  return rows.reduce((sum, row) => (row.choice === 'chosen' ? sum + row.size : sum), 0n);
}

/** For each chosen row, the total down to it; null for the others. */
export function runningTotals(rows: readonly LineRow[]): (bigint | null)[] {
  let total = 0n;
  return rows.map((row) => {
    if (row.choice !== 'chosen') return null;
    total += row.size;
    return total;
  });
}

/** The lower of what is left and what the manager wants to give now. */
export function lineLimit(left: bigint | null, target: bigint | null): bigint | null {
  return left === null || (target !== null && target < left) ? target : left;
}
