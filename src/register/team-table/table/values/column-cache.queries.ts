// One column's values for every listed actor, kept outside the heap and updated from the actors that change.

import { sql } from 'kysely';
import { pause } from '#kit/base/sequence.ts';
import { TextColumn } from '#kit/cache/text-column.ts';
import { cachedByActor, type Those, thoseActors } from '#register/actors/core/cache.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { indicatorTables } from '#register/actors/figures/data/cache.queries.ts';
import { readSomeValues } from '../rows.queries.ts';
import { batchesOf, type ListedRanks, listedRanks } from './listed-ranks.queries.ts';
import type { ValueSource, Values } from './source.queries.ts';

/** Begins the text of an actor that `readSomeValues` read. Any other text is its source's rows, with commas between them. */
const valuesMark = '=';

/** The values that a text of this source's column stands for. */
export function valuesOf(source: ValueSource, text: string): Values {
  return text.startsWith(valuesMark) ? JSON.parse(text.slice(1)) : source.values(rowsIn(text));
}

function rowsIn(text: string): unknown[] {
  return JSON.parse(`[${text}]`);
}

/** By id. Null for a profile that others were merged into. */
async function readRows(ctx: Reader, source: ValueSource, those: Those): Promise<Map<string, string | null>> {
  const { rows } = await sql<{ ids: string | null; texts: string | null; survivors: string[] }>`
    select string_agg(id::text, ' ') as ids, string_agg(text, E'\\n') as texts,
      array(select survivor_id::text from register.actor where survivor_id is not null and ${those('survivor_id')}) as survivors
    from (${source.select(those)}) as found (id, text) where text is not null`.execute(ctx.db);
  const [row] = rows;
  const texts = row?.texts?.split('\n') ?? [];
  const byId = new Map<string, string | null>();
  row?.ids?.split(' ').forEach((id, at) => {
    const [earlier, text = ''] = [byId.get(id), texts[at]];
    byId.set(id, earlier ? `${earlier},${text}` : text);
  });
  for (const id of row?.survivors ?? []) byId.set(id, null);
  return byId;
}

/** `readSomeValues` holds every report of so many actors. */
const othersAtOnce = 500;

/** By rank, for those of these actors that are listed and have something. */
async function readTexts(
  ctx: Reader,
  source: ValueSource,
  those: Those,
  { byId }: ListedRanks,
): Promise<Map<number, string>> {
  const texts = new Map<number, string>();
  const others: string[] = [];
  const judged = new Map<string, boolean>();
  const isPlain = (text: string): boolean => {
    if (!source.isPlain) return true;
    const verdict = judged.get(text) ?? source.isPlain(rowsIn(text));
    judged.set(text, verdict);
    return verdict;
  };
  for (const [id, text] of await readRows(ctx, source, those)) {
    const rank = byId.get(id);
    if (rank === undefined) continue;
    if (text !== null && isPlain(text)) texts.set(rank, text);
    else others.push(id);
  }
  for (let from = 0; from < others.length; from += othersAtOnce) {
    const ids = others.slice(from, from + othersAtOnce);
    for (const { rank, values } of await readSomeValues(ctx, { ids }, source.keys, source.years ?? null))
      texts.set(rank, valuesMark + JSON.stringify(values));
  }
  return texts;
}

async function load(ctx: Reader, source: ValueSource): Promise<TextColumn> {
  const listed = await listedRanks(ctx);
  const column = new TextColumn();
  for (const those of batchesOf(listed)) {
    await (ctx.giveWay ?? pause)();
    for (const [rank, text] of await readTexts(ctx, source, those, listed)) column.set(rank, text);
  }
  column.finish();
  return column;
}

/** In place. An actor that is no longer listed keeps its text, which is read again if it comes back. */
async function update(
  column: TextColumn,
  changed: ReadonlySet<string>,
  ctx: Reader,
  source: ValueSource,
): Promise<TextColumn> {
  const listed = await listedRanks(ctx);
  const ids = [...changed].filter((id) => listed.byId.has(id));
  if (ids.length === 0) return column;
  if (column.hasManyEdits) return load(ctx, source);
  const ranks = ids.flatMap((id) => listed.byId.get(id) ?? []);
  const texts = await readTexts(ctx, source, thoseActors(ids), listed);
  for (const rank of ranks) column.set(rank, texts.get(rank) ?? '');
  return column;
}

const megabyte = 1e6;

function columnCache(
  megabytes: number,
  dependencies: { readonly reloadOn?: readonly string[]; readonly reloadAfter?: readonly string[] } = {},
): (ctx: Reader, source: ValueSource) => Promise<TextColumn> {
  const limit = megabytes * megabyte;
  // A column that is larger than the limit is kept too, alone.
  const sizeOf = (column: TextColumn): number => Math.min(limit, Math.max(column.byteSize, limit / 200));
  return cachedByActor({ ...dependencies, limit, sizeOf, load, update });
}

const caches = {
  stored: columnCache(40),
  figures: columnCache(10, { reloadOn: indicatorTables, reloadAfter: ['sirene/edition'] }),
  memberships: columnCache(4, { reloadOn: ['membership'] }),
};

/** By rank. Read each text with `valuesOf`. */
export function cachedColumn(ctx: Reader, source: ValueSource): Promise<TextColumn> {
  return caches[source.family](ctx, source);
}
