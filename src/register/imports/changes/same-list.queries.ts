// A list's earlier edition: who was renamed or moved since, and who left.
import { sql } from 'kysely';
import { likeness } from '#kit/imports/propose.ts';
import { buildUnitIndex, frenchTerritories, matchName } from '#sirene/public.ts';
import { ActorIndex, type KnownActor, nameKey } from '../../actors/name-index.rules.ts';
import type { Reader } from '../../core/territory.queries.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import type { RowRemark } from '../../model/import-row.rules.ts';
import { sourceWords } from '../../sources/rules.ts';
import type { ImportTerms, MatchedRow } from '../plan-import.rules.ts';
import { type ImportNow, listImportRows, listImports } from '../queries.ts';
import type { ReadRow } from '../read-row.rules.ts';
import { isExport } from './edits.queries.ts';

interface Edition {
  readonly number: string;
  readonly actors: ReadonlySet<string>;
}

async function actorsOf(ctx: Reader, importId: string): Promise<Set<string>> {
  const { rows } = await sql<{
    id: string;
  }>`select coalesce(a.survivor_id, a.id) as id from register.import_row as r
    join register.actor as a on a.id = r.actor_id where r.import_id = ${importId}::uuid`.execute(ctx.db);
  return new Set(rows.map((row) => row.id));
}

/** The last import with the same source or headings, and the same filter, that shares an organisation with this one. */
async function previousEdition(
  ctx: Reader,
  one: ImportNow,
  columns: readonly MappedColumn[],
  present: ReadonlySet<string | null>,
): Promise<Edition | null> {
  if (isExport(one, columns)) return null;
  const filterOf = (some: readonly MappedColumn[]): string | undefined => some.find(({ keep }) => keep)?.keep;
  const headings = columns.map(({ heading }) => heading);
  for (const earlier of await listImports(ctx.db, one.territoryId)) {
    const { judged, state, number, source } = earlier;
    if (!judged || state !== 'applied' || Number(number) >= Number(one.number)) continue;
    const isAlike =
      sourceWords(source) === sourceWords(one.source) ||
      likeness(headings, { ...judged, target: 'actors', answers: {} }) === 1;
    if (!isAlike || filterOf(judged.columns) !== filterOf(columns) || isExport(earlier, judged.columns))
      continue;
    const actors = await actorsOf(ctx, earlier.id);
    if ([...actors].some((id) => present.has(id))) return { number, actors };
  }
  return null;
}

export interface Departures {
  /** Of the previous import. */
  readonly number: string;
  readonly actors: readonly { readonly slug: string; readonly name: string; readonly rank: number }[];
}

/** The listed organisations that the previous edition had and this one has not. One that a rejected or doubtful row may name is not counted. */
export async function departures(ctx: Reader, one: ImportNow): Promise<Departures | null> {
  const columns = one.judged?.columns ?? [];
  const present = await actorsOf(ctx, one.id);
  const previous = await previousEdition(ctx, one, columns, present);
  if (previous === null) return null;
  const outside = await listImportRows(ctx, one.id, ['refused', 'alert'], 'all');
  const named = new Set(
    outside.map(({ cells }) => nameKey(cells[columns.findIndex(({ field }) => field === 'name')] ?? '')),
  );
  const asked = one.state === 'draft' ? await doubtfulRows(ctx, one.id) : [];
  const { rows } = await sql<Departures['actors'][number]>`select slug, name, rank from register.actor
    where id = any(${[...previous.actors].filter((id) => !present.has(id))}::uuid[]) and state = 'listed'
      and slug <> all(${asked.map(({ remark }) => remark.slug)}::text[])
    order by sort_name collate "C"`.execute(ctx.db);
  const actors = rows.filter(({ name }) => !named.has(nameKey(name)));
  return actors.length > 0 ? { number: previous.number, actors } : null;
}

export interface DoubtfulRow {
  readonly line: number;
  readonly cells: readonly string[];
  readonly remark: RowRemark;
}

/** The new rows that may be an organisation already listed. */
export function doubtfulRows(ctx: Pick<Reader, 'db'>, importId: string): Promise<DoubtfulRow[]> {
  return rowsRemarked(ctx, importId, 'MAY_BE_KNOWN');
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

/** Above this many new rows, a file is a first load, and near names are left to the search for duplicates. */
const nearNamesMax = 2_000;

function valuesOf(row: ReadRow, field: string): string[] {
  return row.values.flatMap((one) => (one.field === field ? String(one.content) : []));
}

/**
 * For each row that would add an organisation, the listed one that it may be, among those that no other row names. It is taken as
 * such if it was in the previous edition and alone has the row's website, name or former name; otherwise the team is asked.
 */
export async function findRenamed(
  ctx: Reader,
  one: ImportNow,
  { columns, contacts = new Map() }: Pick<ImportTerms, 'columns' | 'contacts'>,
  matched: readonly MatchedRow[],
  known: readonly KnownActor[],
): Promise<Map<number, RowRemark>> {
  const found = new Map<number, RowRemark>();
  const present = new Set(matched.map(({ actor }) => actor));
  const added = matched.filter(({ creates }) => creates === 'new').map(({ row }) => row);
  const absent = known.filter(({ id, state }) => state === 'listed' && !present.has(id));
  if (added.length === 0 || absent.length === 0) return found;
  const previous = await previousEdition(ctx, one, columns, present);
  const others = new ActorIndex(absent);
  const taken = new Set<KnownActor>();
  const propose = (row: ReadRow, candidates: readonly KnownActor[], isExact: boolean): void => {
    const possible = new Set(
      candidates.filter((actor) => !taken.has(actor) && (row.siren === null || actor.sirens.length === 0)),
    );
    const [actor] = possible;
    if (!actor) return;
    taken.add(actor);
    const isSure = isExact && possible.size === 1 && previous?.actors.has(actor.id);
    found.set(row.line, {
      code: isSure ? 'FOUND_AGAIN' : 'MAY_BE_KNOWN',
      actors: [actor.name],
      slug: actor.slug,
    });
  };
  for (const row of added) {
    const named = [row.name, ...valuesOf(row, 'other_names')].flatMap((name) => others.named(name));
    const { actors, by } = others.atAddress(row, contacts);
    // One person may be the contact of two companies.
    const isExact = by === 'website' || named.length > 0;
    propose(row, [...named, ...(by === 'website' || !isExact ? actors : [])], isExact);
  }
  if (added.length > nearNamesMax) return found;
  const nowhere = { commune: '', postcode: '', department: '', region: '', website: '' };
  const index = buildUnitIndex(
    absent.map(({ slug, name, names }) => ({
      ...nowhere,
      siren: slug,
      legalName: name,
      acronym: '',
      tradeNames: names,
    })),
  );
  for (const row of added.filter(({ line }) => !found.has(line))) {
    const { candidates } = matchName(index, frenchTerritories(), { ...nowhere, name: row.name, kind: '' });
    propose(
      row,
      candidates.slice(0, 1).flatMap(({ unit }) => absent[unit] ?? []),
      false,
    );
  }
  return found;
}
