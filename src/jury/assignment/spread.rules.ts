import { assign } from './assign.rules.ts';
import { type Pair, pairKey } from './cover.rules.ts';

export interface Spread {
  readonly applications: readonly string[];
  readonly jurors: readonly string[];
  /** Jurors for each application; null for all of them. */
  readonly readers: number | null;
  /** These stay, and count in each juror's load. */
  readonly kept: readonly Pair[];
  /** Keys of the pairs that a conflict forbids. */
  readonly barred: ReadonlySet<string>;
  /** Keys of the pairs to choose again where the loads allow it. */
  readonly preferred: ReadonlySet<string>;
}

/** The solver's time grows faster than its input, so a large call is solved in parts of this many applications. */
const partSize = 100;

/** The pairs to add so that each application has its jurors, or as many as conflicts leave, and loads are even. */
export function spread(of: Spread): Pair[] {
  const taken = new Set(of.kept.map(pairKey));
  const keptFor = Map.groupBy(of.kept, (one) => one.dossier);
  const needs = of.applications.flatMap((dossier): Need[] => {
    const free = of.jurors
      .map((expert) => ({ dossier, expert }))
      .filter((pair) => !taken.has(pairKey(pair)) && !of.barred.has(pairKey(pair)));
    const missing = of.readers === null ? free.length : of.readers - (keptFor.get(dossier)?.length ?? 0);
    const reviews = Math.min(missing, free.length);
    return reviews > 0 ? [{ id: dossier, reviews, free }] : [];
  });
  const added = needs.filter((one) => one.reviews === one.free.length).flatMap((one) => one.free);
  const open = needs.filter((one) => one.reviews < one.free.length);
  for (let start = 0; start < open.length; start += partSize)
    added.push(...solve(of, open.slice(start, start + partSize), [...of.kept, ...added]));
  return added;
}

interface Need {
  readonly id: string;
  readonly reviews: number;
  readonly free: readonly Pair[];
}

/** Fills the lightest loads to one level, and widens the bounds only as far as conflicts require. */
function solve({ jurors, preferred }: Spread, needs: readonly Need[], held: readonly Pair[]): Pair[] {
  const byJuror = Map.groupBy(held, (one) => one.expert);
  const loadOf = (id: string): number => byJuror.get(id)?.length ?? 0;
  const roomAt = (level: number, id: string): number => Math.max(0, level - loadOf(id));
  const wanted = needs.reduce((sum, one) => sum + one.reviews, 0);
  let level = 1;
  while (jurors.reduce((sum, id) => sum + roomAt(level, id), 0) < wanted) level += 1;
  const pairs = needs.flatMap(({ free }) =>
    free.map((pair) => ({ ...pair, cost: preferred.has(pairKey(pair)) ? 0 : 1 })),
  );
  for (let slack = 0; ; slack = Math.max(1, slack * 2))
    for (const least of [level - 1 - slack, 0]) {
      const experts = jurors.map((id) => ({ id, min: roomAt(least, id), max: roomAt(level + slack, id) }));
      const found = assign({ objective: 'cost', seed: 1, dossiers: needs, experts, pairs });
      if (found.feasible) return found.assignment.map(({ dossier, expert }) => ({ dossier, expert }));
    }
}
