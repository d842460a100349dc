// Whole files are read in batches, and hold no connection between two. Their rows and order are fixed at the start.
import { type RawBuilder, sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import { among } from '#kit/db/parameters.ts';
import { readAhead } from '#kit/formats/csv-stream.ts';
import { withProgress } from '#kit/jobs/export-progress.ts';
import {
  type ActorDbRow,
  batchColumnNames,
  batchColumns,
  linkCount,
  readActor,
  readRelations,
  relationIds,
  type SourceJson,
  sourcesById,
  touchingTerritory,
} from '#register/actors/actors/actor.queries.ts';
import type { Actor, ActorRelation } from '#register/actors/core/actor.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { otherValues, readStored, type StoredRow } from '#register/actors/fields/queries.ts';
import { storedColumns } from '#register/actors/model/actor-fields.rules.ts';
import type { FacetNames } from '#register/actors/model/facet-label.rules.ts';
import type { ActorRequest } from '#register/actors/model/filters.rules.ts';
import { type ActorCounts, matchedActors } from '#register/actors/search/filters.queries.ts';
import { orderOf } from '#register/actors/search/sort.queries.ts';

/** Its job, if it has one, is told how many of the rows were read. */
type JobReader = Reader & Pick<Ctx, 'job'>;

function batchesOf<Key, Row>(
  ctx: JobReader,
  keys: readonly Key[],
  read: (some: readonly Key[]) => Promise<Row[]>,
): AsyncGenerator<readonly Row[]> {
  return withProgress(ctx, keys.length, readAhead(keys, read));
}

/** The actors of a list. One archived while the file is written is still given. */
export interface ChosenActors extends Pick<ActorCounts, 'total' | 'match' | 'ignored'> {
  readonly ranks: readonly number[];
  readonly nameOf: FacetNames;
}

export async function chooseActors(ctx: Reader, request: ActorRequest): Promise<ChosenActors> {
  const { sort, values } = await orderOf(ctx, request.sort);
  const { total, match, ignored, nameOf, ranks } = await matchedActors(ctx, request.filters);
  return { total, match, ignored, nameOf, ranks: ranks(sort, values, 0, total) };
}

/** `relationCount` is 0 unless `links` is asked for: only the JSON file has it. */
export function actorBatches(
  ctx: JobReader,
  { ranks, nameOf }: ChosenActors,
  more?: 'links',
): AsyncGenerator<readonly Actor[]> {
  const read = rowReader(ctx, { countsLinks: more === 'links' });
  return batchesOf(ctx, ranks, async (some) => (await read(some)).map((row) => readActor(row, nameOf)));
}

/** Each with these fields, from the same statement: a row's version must describe the cells beside it. */
export function storedBatches(
  ctx: JobReader,
  { ranks, nameOf }: ChosenActors,
  fields: readonly Field[],
): AsyncGenerator<readonly { actor: Actor; stored: StoredActor }[]> {
  const read = rowReader(ctx, { keys: fields.map(({ key }) => key) });
  return batchesOf(ctx, ranks, async (some) =>
    (await read(some)).map((row) => ({
      actor: readActor(row, nameOf),
      stored: readStored(row),
    })),
  );
}

/** The links that touch these actors, or any of the territory's. One withdrawn while the file is written may be left out. */
export async function relationBatches(
  ctx: JobReader,
  actors?: ChosenActors,
): Promise<AsyncGenerator<readonly ActorRelation[]>> {
  const ids = actors && sql`select id from register.actor where rank = any(${actors.ranks}::int[])`;
  const condition = ids
    ? sql<boolean>`(r.from_id in (${ids}) or r.to_id in (${ids}))`
    : touchingTerritory(ctx);
  return batchesOf(ctx, await relationIds(ctx, condition), (some) => readRelations(ctx, among('r.id', some)));
}

type Row = Omit<ActorDbRow, 'source' | 'siren_source'> &
  StoredRow & { place: number; source: SourceJson; siren_source: SourceJson | null };

const ids = sql`array(select id from cut)`;
const those = (column: string): RawBuilder<boolean> => sql`${sql.ref(column)} = any(${ids})`;

/** The arrays are null when there is no row. */
type ByColumn = Readonly<Record<string, readonly unknown[] | null>>;

function rowsInOrder(byColumn: ByColumn): Row[] {
  const blank = Object.fromEntries(
    [...Object.keys(byColumn), 'source', 'siren_source'].map((name) => [name, null]),
  );
  const rows = (byColumn['place'] ?? []).map((): Record<string, unknown> => ({ ...blank }));
  for (const [name, values] of Object.entries(byColumn))
    values?.forEach((value, at) => {
      const row = rows[at];
      if (row && value !== null) row[name] = value;
    });
  return (rows as unknown as Row[]).sort((a, b) => a.place - b.place);
}

interface Wanted {
  readonly countsLinks?: boolean;
  /** The fields that `readStored` must find. */
  readonly keys?: readonly string[];
}

/** Reads the batches of one file. Many actors cite few sources, so the last ones read are kept. */
function rowReader(ctx: Reader, { countsLinks, keys }: Wanted): (ranks: readonly number[]) => Promise<Row[]> {
  const columns = sql`${batchColumns(those)}, ${countsLinks ? linkCount(those) : sql`0`} as relation_count, place
    ${keys ? sql`, a.id, a.rank, ${otherValues(ids, keys)} as others` : sql``}`;
  const names = [...batchColumnNames, 'relation_count', 'place', ...(keys ? ['id', 'rank', 'others'] : [])];
  const arrays = sql.raw(names.map((name) => `json_agg(one.${name}) as ${name}`).join(', '));
  let known = new Map<string, SourceJson>();
  return async (ranks) => {
    // One JSON array for each column is written and parsed much faster than rows.
    const { rows: answer } = await sql<ByColumn>`${prepared}
      with cut as materialized (select id, rank, slug, territory_id, ${sql.raw(storedColumns.join(', '))}, place
        from unnest(string_to_array((select ${ranks.join()}::text), ',')::int[]) with ordinality as asked (rank, place)
        join register.actor using (rank))
      select ${arrays} from (select ${columns} from cut as a) as one`.execute(ctx.db);
    const rows = rowsInOrder(answer[0] ?? {});
    const cited = new Set(rows.map((row) => row.source_id));
    for (const row of rows) if (row.siren_source_id !== null) cited.add(row.siren_source_id);
    const sources = [...cited].every((id) => known.has(id)) ? known : await sourcesById(ctx, [...cited]);
    known = sources;
    for (const row of rows) {
      row.source = present(sources.get(row.source_id), 'an actor has a source');
      row.siren_source = sources.get(row.siren_source_id ?? '') ?? null;
    }
    return rows;
  };
}
