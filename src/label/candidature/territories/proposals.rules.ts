// The links between territories that their names and labels suggest. The office confirms each.

import { memoize } from '#kit/base/memoize.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { matchesOf } from './names.rules.ts';
import type { LastingTerritory, Territories, TerritoryLabel } from './rules.ts';

interface Labelled {
  readonly labels: readonly TerritoryLabel[];
}

export interface Succession<One> {
  readonly territory: One;
  readonly successors: readonly One[];
  readonly since: string;
  /** They were labelled by the next year, for all its departments. */
  readonly isLikely: boolean;
}

/** The territories that took its departments over once its last label had ended. */
export function proposedSuccession<One extends Labelled>(
  territory: One,
  all: readonly One[],
): Succession<One> | null {
  const last = territory.labels.toSorted((a, b) => (a.since ?? '').localeCompare(b.since ?? '')).at(-1);
  if (!last?.until || last.isThematic) return null;
  const [start, end] = [last.since ?? '', last.until.slice(0, 4)];
  const takers = all.flatMap((other) => {
    const there = other.labels.filter(
      (one) => !one.isThematic && one.departments.some((code) => last.departments.includes(code)),
    );
    const [since = ''] = there.map((one) => one.since ?? '').sort();
    return other !== territory && since >= end && since > start
      ? { other, since, codes: there.flatMap((one) => one.departments) }
      : [];
  });
  // Whoever came after these succeeded them in turn.
  const first = takers.filter((one) =>
    last.departments.some(
      (code) =>
        one.codes.includes(code) &&
        !takers.some((other) => other.codes.includes(code) && other.since < one.since.slice(0, 4)),
    ),
  );
  const [since] = first.map((one) => one.since).sort();
  if (!since) return null;
  const isCovered = last.departments.every((code) => first.some((one) => one.codes.includes(code)));
  return {
    territory,
    successors: first.map((one) => one.other),
    since: earliestDay(since),
    isLikely: isCovered && Number(since.slice(0, 4)) <= Number(end) + 1,
  };
}

export interface Doubts {
  readonly duplicates: readonly LastingTerritory[];
  readonly succession: Succession<LastingTerritory> | null;
}

function isSettled(a: LastingTerritory, b: LastingTerritory): boolean {
  return a.unrelated.includes(b.id) || a.successors.some(({ id }) => id === b.id);
}

/** By territory's id, for those that the office should look at. */
export const territoryDoubts: (territories: Territories) => ReadonlyMap<string, Doubts> = memoize(
  ({ all }: Territories) => {
    const doubts = new Map<string, Doubts>();
    for (const territory of all) {
      const others = all.filter(
        (one) => one !== territory && !isSettled(territory, one) && !isSettled(one, territory),
      );
      const duplicates = [...new Set(territory.names.flatMap((name) => matchesOf(others, name).likely))];
      const succession = territory.successors.length > 0 ? null : proposedSuccession(territory, others);
      if (duplicates.length > 0 || succession) doubts.set(territory.id, { duplicates, succession });
    }
    return doubts;
  },
);
