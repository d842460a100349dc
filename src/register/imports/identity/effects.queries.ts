// What a doubtful row would do to the listed organisation, if the team says that they are the same.

import { standingValues } from '#register/actors/actors/values.queries.ts';
import { differenceOf, type Standing } from '#register/actors/actors/values.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { sourceKey } from '#register/actors/model/actor-fields.rules.ts';
import type { ImportNow } from '../queries.ts';
import { earlierFigures, earlierValueIds } from '../versions/queries.ts';
import { clearsBlanks } from '../versions/replaced.rules.ts';
import { clearedFields } from '../versions/values.rules.ts';
import { withBetterKept } from './better-values.rules.ts';
import type { RowPair, RowPairs } from './pairs.queries.ts';

function replaces(
  field: 'name' | 'website',
  { row }: RowPair,
  stored: Standing,
  { source }: ImportNow,
): boolean {
  const content = row[field];
  if (content === null) return false;
  const { mark, readOn } = source;
  const origin = {
    id: '',
    sourceId: '',
    sourceKey: sourceKey(source),
    mark,
    readOn,
    rank: Number.MAX_SAFE_INTEGER,
  };
  return withBetterKept([{ field, content }], stored, origin.sourceKey, []).some(
    (value) => differenceOf(stored.values, stored.choices, { ...origin, ...value })?.kind === 'shown',
  );
}

export async function withEffects({ db }: Reader, one: ImportNow, doubtful: RowPairs): Promise<RowPairs> {
  const ids = doubtful.pairs.flatMap(({ other }) => other.id ?? []);
  if (ids.length === 0) return doubtful;
  const columns = one.judged?.columns ?? [];
  const standing = await standingValues(db, ids);
  const earlier = await earlierValueIds(db, columns, ids);
  const figures = Map.groupBy(await earlierFigures(db, columns, ids), ({ actor }) => actor);
  const pairs = doubtful.pairs.map((pair): RowPair => {
    const { id = '' } = pair.other;
    const stored = standing.get(id);
    if (!stored) return pair;
    const filled = new Set(pair.cells.flatMap((cell, index) => (cell.trim() ? index : [])));
    const clearedFigures = columns
      .filter(({ index }) => clearsBlanks(columns) && !filled.has(index))
      .filter(({ figure }) =>
        figures.get(id)?.some(({ code, period }) => code === figure?.code && period === figure.year),
      )
      .map(({ heading }) => heading);
    const effects = {
      replacesName: replaces('name', pair, stored, one),
      replacesWebsite: replaces('website', pair, stored, one),
      clearedFields: clearedFields(stored, earlier, columns, filled),
      clearedFigures,
    };
    return { ...pair, effects };
  });
  return { ...doubtful, pairs };
}
