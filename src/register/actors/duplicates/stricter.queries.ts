import type { ReadDb } from '#kit/db/database.ts';
import { placeKey } from '../fields/change.rules.ts';
import { needKey } from '../needs/cells.rules.ts';
import { hasLapsed, needKinds } from '../needs/need.rules.ts';
import { readHeldNeeds } from '../needs/visibility.queries.ts';
import { readChoices, storedFigures } from '../publishing/queries.ts';
import { canBeHidden, type Hiding, hiderOf, type Side } from '../publishing/rules.ts';

export interface MergeHidings {
  readonly figures: readonly Hiding[];
  /** The kinds of need that one of the two profiles hides, and whether the other publishes it. */
  readonly needs: readonly { readonly key: string; readonly side: Side; readonly isPublic: boolean }[];
}

/** What merging these pairs of listed profiles would hide. */
export async function readMergeHidings(
  db: ReadDb,
  pairs: readonly (readonly [string, string])[],
  day: string,
): Promise<MergeHidings> {
  const ids = pairs.flat();
  const figures = Map.groupBy(await storedFigures({ db }, ids), (one) => one.actorId);
  const choices = await readChoices(db, ids);
  const held = await readHeldNeeds(db, ids);
  const hiddenBy = (id: string, ownId: string): Hiding[] =>
    (figures.get(ownId) ?? []).filter(canBeHidden).flatMap((figure) => {
      const side = hiderOf(figure, choices.get(id), figures.get(id));
      return side === null ? [] : [{ figure, side, profileId: id }];
    });
  const hiddenNeeds = (pair: readonly string[]): MergeHidings['needs'] =>
    needKinds.map(needKey).flatMap((key) => {
      const rows = pair
        .flatMap((actorId) => held.get(placeKey({ actorId, key })) ?? [])
        .filter(({ need }) => need === null || !hasLapsed(need, day));
      const side = (['company', 'team'] as const).find((one) => rows.some((row) => row.hiddenBy === one));
      return side ? [{ key, side, isPublic: rows.some((row) => row.need?.isPublic) }] : [];
    });
  return {
    figures: pairs.flatMap(([a, b]) => [...hiddenBy(a, b), ...hiddenBy(b, a)]),
    needs: pairs.flatMap(hiddenNeeds),
  };
}
