// A list's earlier edition: who was renamed or moved since, and who left.

import { type RawBuilder, sql } from 'kysely';
import { withPauses } from '#kit/base/sequence.ts';
import { idArray } from '#kit/db/parameters.ts';
import { likeness } from '#kit/imports/propose.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { sourceWords } from '#register/actors/sources/rules.ts';
import { nameKey } from '#sirene/public.ts';
import { inRowBatches } from '../batches/limits.rules.ts';
import { draftChoices } from '../choices.queries.ts';
import { importedBefore } from '../identity/earlier-rows.queries.ts';
import { doubtOf, matchRemark } from '../identity/remarks.rules.ts';
import type { Directory, Matches } from '../plan-import.rules.ts';
import { type ImportNow, listImports } from '../queries.ts';
import type { ReadRow } from '../read-row.rules.ts';
import { absentMax, renamedRows, rowsOfActors, rowsOfMerged } from '../versions/renamed.queries.ts';
import { correctedList, noList, replacedImports, replacesField } from '../versions/replaced.rules.ts';
import { isExport } from './edits.queries.ts';

/** A query for the actors that an import names, or for those that stand for them since a merge. */
function actorsOf(importId: string): RawBuilder<{ id: string }> {
  return sql`select coalesce(a.survivor_id, a.id) as id from register.import_row as r
    join register.actor as a on a.id = r.actor_id where r.import_id = ${importId}::uuid`;
}

/** Whether `actorsOf` that import has one of a query's actors. It starts from those, since the import may be far longer. */
async function namesAny({ db }: Reader, importId: string, actors: RawBuilder<unknown>): Promise<boolean> {
  const { rows } = await sql`select from (${actors}) as asked (id), lateral (
      select import_id from register.import_row
      where actor_id = any(array(select asked.id union all select id from register.actor where survivor_id = asked.id)) offset 0) as r
    where r.import_id = ${importId}::uuid limit 1`.execute(db);
  return rows.length > 0;
}

/** The versions that the team said it replaces; without any, the imports with the same source or headings and filter. The last first. */
export async function earlierEditions(
  ctx: Reader,
  one: ImportNow,
  columns: readonly MappedColumn[],
): Promise<ImportNow[]> {
  if (isExport(one, columns)) return [];
  const filterOf = (some: readonly MappedColumn[]): string | undefined => some.find(({ keep }) => keep)?.keep;
  const replaced = replacedImports(columns);
  const headings = columns.map(({ heading }) => heading);
  return (await listImports(ctx.db, one.territoryId)).filter((earlier) => {
    const { judged, state, number, source } = earlier;
    if (!judged || earlier.holdsFacts || state !== 'applied' || Number(number) >= Number(one.number))
      return false;
    if (replaced.length > 0) return replaced.includes(earlier.id);
    const isAlike =
      sourceWords(source) === sourceWords(one.source) ||
      likeness(headings, { ...judged, target: 'actors', answers: {} }) === 1;
    return isAlike && filterOf(judged.columns) === filterOf(columns) && !isExport(earlier, judged.columns);
  });
}

export interface Departures {
  /** Of the previous import. */
  readonly number: string;
  /** The first ones, by name. */
  readonly actors: readonly { readonly slug: string; readonly name: string; readonly rank: number }[];
}

/** More would not fit in the address that archives them. The next ones are offered once these are archived. */
const departuresMax = 500;

/** The listed organisations that the previous edition had and this one has not. One that a rejected or doubtful row may name is not counted. */
export async function departures(ctx: Reader, one: ImportNow): Promise<Departures | null> {
  const answers = (await draftChoices(ctx.db, one))?.answers ?? {};
  if (answers[replacesField] === noList || correctedList(answers)) return null;
  const previous = await previousEdition(ctx, one);
  if (previous === null) return null;
  const named = await namesOutside(ctx, one);
  const asked = one.state === 'draft' ? await rowsRemarked(ctx, one.id, 'MAY_BE_KNOWN') : [];
  const { rows } = await sql<Departures['actors'][number]>`select slug, name, rank from register.actor
    where id = any(array(${actorsOf(previous.id)} except ${actorsOf(one.id)})) and state = 'listed'
      and slug <> all(${asked.map(({ remark }) => remark.slug)}::text[]) and slug not in (${closedSlugs(one.id)})
    order by sort_name collate "C" limit ${named.size === 0 ? departuresMax : null}`.execute(ctx.db);
  const actors: Departures['actors'][number][] = [];
  for await (const actor of withPauses(rows))
    if (!named.has(nameKey(actor.name)) && actors.push(actor) >= departuresMax) break;
  return actors.length > 0 ? { number: previous.number, actors } : null;
}

function closedSlugs(importId: string): RawBuilder<unknown> {
  return sql`select remark ->> 'slug' from register.import_row, jsonb_array_elements(remarks) as remark
    where import_id = ${importId}::uuid and outcome = 'alert' and remark ->> 'code' = 'LISTED_HAS_CLOSED'`;
}

/** The listed organisations without a closing date, of which the file has only rows marked as closed. */
export async function undatedClosures(ctx: Reader, importId: string): Promise<Departures['actors']> {
  const { rows } = await sql<Departures['actors'][number]>`select slug, name, rank from register.actor
    where id = any(array(select id from register.actor where slug = any(array(${closedSlugs(importId)})) except ${actorsOf(importId)}))
      and ${owned(ctx)} and state = 'listed' and active_until is null
    order by sort_name collate "C" limit ${departuresMax}`.execute(ctx.db);
  return rows;
}

/** The last earlier edition that shares an organisation with a previewed import. */
async function previousEdition(ctx: Reader, one: ImportNow): Promise<ImportNow | null> {
  for (const earlier of await earlierEditions(ctx, one, one.judged?.columns ?? [])) {
    if (await namesAny(ctx, earlier.id, actorsOf(one.id))) return earlier;
  }
  return null;
}

/** The `nameKey` of the rows that were rejected or set aside. A closed organisation has left the list. */
async function namesOutside(ctx: Reader, { id, judged }: ImportNow): Promise<Set<string>> {
  const index = judged?.columns.findIndex(({ field }) => field === 'name') ?? -1;
  const { rows } = await sql<{ name: string }>`
    select distinct coalesce(left(cells ->> ${index < 0 ? null : index}::int, 400), '') as name from register.import_row
    where import_id = ${id}::uuid and outcome in ('refused', 'alert') and not remarks @> '[{"code": "HAS_CLOSED"}]'`.execute(
    ctx.db,
  );
  const keys = new Set<string>();
  for await (const { name } of withPauses(rows)) keys.add(nameKey(name));
  return keys;
}

export interface DoubtfulRow {
  readonly line: number;
  readonly cells: readonly string[];
  readonly remark: RowRemark;
}

/** The first remarks with this code, each with its row. */
export async function rowsRemarked(
  ctx: Pick<Reader, 'db'>,
  importId: string,
  code: RowRemark['code'],
): Promise<DoubtfulRow[]> {
  const { rows } = await sql<DoubtfulRow>`select line, cells, remark
    from register.import_row, jsonb_array_elements(remarks) as remark
    where import_id = ${importId}::uuid and remark ->> 'code' = ${code}
      and exists (select from register.import_count where import_id = ${importId}::uuid and code = ${code})
    order by line limit 200`.execute(ctx.db);
  return rows;
}

export interface EarlierFindings {
  /** By line, the slug that the same row was given before. */
  readonly repeated: ReadonlyMap<number, string>;
  /** By line, what replaces the row's doubt: `FOUND_AGAIN`, or a doubt of its own. */
  readonly renamed: ReadonlyMap<number, RowRemark>;
}

/**
 * Settles the doubts that a list's earlier editions can. An organisation that the previous one had, and that no row names, was
 * renamed or has moved if it is a row's only candidate.
 */
export async function findInEarlierEditions(
  ctx: Reader,
  editions: readonly ImportNow[],
  columns: readonly MappedColumn[],
  { rows, present, newCount }: Matches,
  directory: Directory,
): Promise<EarlierFindings> {
  const [repeated, renamed] = [new Map<number, string>(), new Map<number, RowRemark>()];
  if (editions.length === 0) return { repeated, renamed };
  const absent = new Set(newCount > 0 ? await absentSlugs(ctx, editions, [...present.keys()]) : []);
  const actorOf = (slug = ''): KnownActor | undefined =>
    absent.has(slug) ? directory.actors.withSlug(slug) : undefined;
  const [previous] = replacedImports(columns).length > 0 ? editions : [];
  const before = previous ? await rowsOfActors(ctx.db, previous, [...absent.keys()]) : [];
  const alike = await renamedRows(before, columns, rows);
  const take = (sure: boolean): void => {
    for (const { line, slug, isSure } of alike) {
      const actor = actorOf(slug);
      if (!actor || isSure !== sure || renamed.has(line) || repeated.has(line)) continue;
      const doubt = matchRemark('MAY_BE_KNOWN', { actor, reason: 'PREVIOUS_ROW' });
      renamed.set(line, isSure ? { ...doubt, code: 'FOUND_AGAIN' } : doubt);
      absent.delete(slug);
    }
  };
  take(true);
  const merged = previous && newCount > 0 ? await rowsOfMerged(ctx, previous) : [];
  for (const { line, slug, isSure } of await renamedRows(merged, columns, rows)) {
    const actor = directory.actors.withSlug(slug);
    if (actor && isSure && !renamed.has(line))
      renamed.set(line, {
        ...matchRemark('MAY_BE_KNOWN', { actor, reason: 'PREVIOUS_ROW' }),
        code: 'FOUND_AGAIN',
      });
  }
  // Being in one list supports a similar spelling, as being in one town does.
  const inList = { communeCode: 'list' };
  const left = [...absent.keys()].slice(0, absentMax).flatMap((slug) => actorOf(slug) ?? []);
  const index = new ActorIndex(left.map((actor) => ({ ...actor, ...inList })));
  for await (const batch of withPauses(inRowBatches(rows, ({ row }) => row.cells))) {
    for (const [line, slug] of await importedBefore(ctx, editions, columns, batch)) {
      repeated.set(line, slug);
      absent.delete(slug);
    }
    for (const { row, remarks, creates } of batch) {
      if (absent.size === 0) break;
      if (creates !== 'new' || repeated.has(row.line) || renamed.has(row.line)) continue;
      const doubt = doubtOf(remarks);
      const [near] = doubt ? [doubt] : index.find({ ...row, ...inList, withDoubts: true }).candidates;
      const actor = actorOf(near?.slug);
      if (!actor || (!doubt && row.siren && actor.sirens.length > 0)) continue;
      if (!doubt) renamed.set(row.line, matchRemark('MAY_BE_KNOWN', { actor, reason: 'PREVIOUS_EDITION' }));
      else if (isRenamedOrMoved(row, doubt)) renamed.set(row.line, { ...doubt, code: 'FOUND_AGAIN' });
      absent.delete(actor.slug);
    }
  }
  take(false);
  return { repeated, renamed };
}

/** Another website is always a question, and so is a first website together with another town. */
export function isRenamedOrMoved({ website }: ReadRow, { reason, candidates }: RowRemark): boolean {
  if (candidates) return false;
  return (
    reason === 'WEBSITE_ONLY' || reason === 'OTHER_NAME' || (reason === 'OTHER_TOWN' && website === null)
  );
}

/** The listed actors that this list lacks, in order, of the last edition that shares one with it. */
async function absentSlugs(
  ctx: Reader,
  editions: readonly ImportNow[],
  present: readonly string[],
): Promise<string[]> {
  const named = sql`select unnest(${idArray(present)})`;
  for (const { id } of present.length > 0 ? editions : []) {
    if (!(await namesAny(ctx, id, named))) continue;
    const { rows } = await sql<{
      slugs: string | null;
    }>`select string_agg(slug, ' ' order by slug collate "C") as slugs
      from register.actor where id = any(array(${actorsOf(id)} except ${named})) and state = 'listed'`.execute(
      ctx.db,
    );
    return rows[0]?.slugs?.split(' ') ?? [];
  }
  return [];
}
