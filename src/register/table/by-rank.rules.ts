// Reads a cell of every organisation from its rank. A cached row is replaced when it is edited, so its cell is computed only once.
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';

const atRanks = memoize((actors: readonly StoredActor[]): readonly (StoredActor | undefined)[] => {
  const ranked = new Array<StoredActor>(actors.reduce((last, { rank }) => Math.max(last, rank), 0) + 1);
  for (const actor of actors) ranked[actor.rank] = actor;
  return ranked;
});

/** By rank: each value, and the row that it was computed from. */
const computed = recentResults<{ readonly from: StoredActor[]; readonly values: unknown[] }>(32);

const noValues: StoredActor = { id: '', slug: '', rank: 0, values: {} };

/** `name` and `fields` must together say all that `read` depends on besides the row. */
export function readByRank<Value>(
  actors: readonly StoredActor[],
  name: string,
  fields: readonly Field[],
  read: (actor: StoredActor) => Value,
): (rank: number) => Value {
  const ranked = atRanks(actors);
  const { from, values } = computed(
    JSON.stringify([name, fields.map(({ key, type, choices }) => [key, type, choices])]),
    () => ({ from: new Array(ranked.length), values: new Array(ranked.length) }),
  );
  const missing = read(noValues);
  return (rank) => {
    const actor = ranked[rank];
    if (!actor) return missing;
    if (from[rank] !== actor) {
      values[rank] = read(actor);
      from[rank] = actor;
    }
    return values[rank] as Value;
  };
}
