// A list's earlier edition: who was renamed or moved since, and who left.
import { type RawBuilder, sql } from 'kysely';
import { lazy, withPauses } from '#kit/base/sequence.ts';
import { runStepsWithPauses } from '#kit/base/steps.ts';
import { likeness } from '#kit/imports/propose.ts';
import { frenchTerritories, matchName, unitIndexBuilder } from '#sirene/public.ts';
import { nameKey } from '../../actors/identity-names.rules.ts';
import type { ActorIndex, ContactOwners, KnownActor } from '../../actors/name-index.rules.ts';
import type { Reader } from '../../core/territory.queries.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import type { RowRemark } from '../../model/import-row.rules.ts';
import { sourceWords } from '../../sources/rules.ts';
import { inRowBatches } from '../batches/limits.rules.ts';
import { type Directory, indexOf, type Matches } from '../plan-import.rules.ts';
import { type ImportNow, listImports } from '../queries.ts';
import type { ReadRow } from '../read-row.rules.ts';
import { isExport } from './edits.queries.ts';

/** A query for the actors that an import names, or for those that stand for them since a merge. */
function actorsOf(importId: string): RawBuilder<{ id: string }> {
  return sql`select coalesce(a.survivor_id, a.id) as id from register.import_row as r
    join register.actor as a on a.id = r.actor_id where r.import_id = ${importId}::uuid`;
}

/** The earlier imports with the same source or headings, and the same filter, the last first. */
async function earlierEditions(
  ctx: Reader,
  one: ImportNow,
  columns: readonly MappedColumn[],
): Promise<ImportNow[]> {
  if (isExport(one, columns)) return [];
  const filterOf = (some: readonly MappedColumn[]): string | undefined => some.find(({ keep }) => keep)?.keep;
  const headings = columns.map(({ heading }) => heading);
  return (await listImports(ctx.db, one.territoryId)).filter((earlier) => {
    const { judged, state, number, source } = earlier;
    if (!judged || state !== 'applied' || Number(number) >= Number(one.number)) return false;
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
  const previous = await previousEdition(ctx, one);
  if (previous === null) return null;
  const named = await namesOutside(ctx, one);
  const asked = one.state === 'draft' ? await doubtfulRows(ctx, one.id) : [];
  const { rows } = await sql<Departures['actors'][number]>`select slug, name, rank from register.actor
    where id = any(array(${actorsOf(previous.id)} except ${actorsOf(one.id)})) and state = 'listed'
      and slug <> all(${asked.map(({ remark }) => remark.slug)}::text[])
    order by sort_name collate "C" limit ${named.size === 0 ? departuresMax : null}`.execute(ctx.db);
  const actors: Departures['actors'][number][] = [];
  for await (const actor of withPauses(rows))
    if (!named.has(nameKey(actor.name)) && actors.push(actor) >= departuresMax) break;
  return actors.length > 0 ? { number: previous.number, actors } : null;
}

/** The last earlier edition that shares an organisation with a previewed import. */
async function previousEdition(ctx: Reader, one: ImportNow): Promise<ImportNow | null> {
  for (const earlier of await earlierEditions(ctx, one, one.judged?.columns ?? [])) {
    const { rows } = await sql`(${actorsOf(earlier.id)} intersect ${actorsOf(one.id)}) limit 1`.execute(
      ctx.db,
    );
    if (rows.length > 0) return earlier;
  }
  return null;
}

/** The `nameKey` of the rows that were rejected or set aside. */
async function namesOutside(ctx: Reader, { id, judged }: ImportNow): Promise<Set<string>> {
  const index = judged?.columns.findIndex(({ field }) => field === 'name') ?? -1;
  const { rows } = await sql<{ name: string }>`
    select distinct coalesce(left(cells ->> ${index < 0 ? null : index}::int, 400), '') as name from register.import_row
    where import_id = ${id}::uuid and outcome in ('refused', 'alert')`.execute(ctx.db);
  const keys = new Set<string>();
  for await (const { name } of withPauses(rows)) keys.add(nameKey(name));
  return keys;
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

/** Notes the first of the candidates that a row may be. `isExact`: by its website or a name, rather than a likeness. */
type Propose = (row: ReadRow, candidates: readonly KnownActor[], isExact: boolean) => void;

/**
 * For each row that would add an organisation, the listed one that it may be, among those that no other row names. It is taken as
 * such if it was in the previous edition and alone has the row's website, name or former name; otherwise the team is asked.
 */
export async function findRenamed(
  ctx: Reader,
  one: ImportNow,
  columns: readonly MappedColumn[],
  { rows, present, newCount }: Matches,
  directory: Directory,
): Promise<Map<number, RowRemark>> {
  const found = new Map<number, RowRemark>();
  const absent = newCount === 0 ? [] : await absentPositions(directory, present);
  if (absent.length === 0) return found;
  const previous = await previousActors(ctx, await earlierEditions(ctx, one, columns), present);
  const taken = new Set<string>();
  const propose: Propose = (row, candidates, isExact) => {
    const possible = candidates.filter(
      (actor) => !taken.has(actor.id) && (row.siren === null || actor.sirens.length === 0),
    );
    const [actor] = possible;
    if (!actor) return;
    taken.add(actor.id);
    const isSure = isExact && possible.every(({ id }) => id === actor.id) && previous.has(actor.id);
    found.set(row.line, {
      code: isSure ? 'FOUND_AGAIN' : 'MAY_BE_KNOWN',
      actors: [actor.name],
      slug: actor.slug,
    });
  };
  const actorAt = (position = -1): KnownActor[] => [directory.actors.at(position) ?? []].flat();
  const others = lazy(() => absent).flatMap(actorAt);
  const added: ReadRow[] = [];
  const index = await indexOf(others);
  for await (const batch of withPauses(
    inRowBatches(rows, ({ row }) => row.exportEdits?.cells ?? row.cells),
  )) {
    const some = batch.flatMap(({ row, creates }) => (creates === 'new' ? row : []));
    proposeExact(some, index, await directory.contactsOf(some), propose);
    if (newCount <= nearNamesMax)
      added.push(...some.flatMap((row) => (found.has(row.line) ? [] : { ...row, cells: [], values: [] })));
  }
  if (added.length > 0) await proposeNear(added, others, (unit) => actorAt(absent[unit]), propose);
  return found;
}

/** Where the listed actors that no row names are in the directory. */
async function absentPositions({ actors }: Directory, present: Matches['present']): Promise<number[]> {
  const absent: number[] = [];
  let position = 0;
  for await (const { id, state } of withPauses(actors)) {
    if (state === 'listed' && !present.has(id)) absent.push(position);
    position += 1;
  }
  return absent;
}

/** The actors that this list lacks, of the last edition that shares one with it. */
async function previousActors(
  ctx: Reader,
  editions: readonly ImportNow[],
  present: Matches['present'],
): Promise<ReadonlySet<string>> {
  for (const { id: importId } of editions) {
    const { rows } = await actorsOf(importId).execute(ctx.db);
    const lacking = rows.filter(({ id }) => !present.has(id));
    if (lacking.length < rows.length) return new Set(lacking.map(({ id }) => id));
  }
  return new Set();
}

function proposeExact(
  rows: readonly ReadRow[],
  others: ActorIndex,
  contacts: ContactOwners,
  propose: Propose,
): void {
  for (const row of rows) {
    const named = [row.name, ...valuesOf(row, 'other_names')].flatMap((name) => others.named(name));
    const { actors, by } = others.atAddress(row, contacts);
    // One person may be the contact of two companies.
    const isExact = by === 'website' || named.length > 0;
    propose(row, [...named, ...(by === 'website' || !isExact ? actors : [])], isExact);
  }
}

async function proposeNear(
  rows: readonly ReadRow[],
  others: Iterable<KnownActor>,
  otherAt: (position: number) => KnownActor[],
  propose: Propose,
): Promise<void> {
  const nowhere = { commune: '', postcode: '', department: '', region: '', website: '' };
  const builder = unitIndexBuilder();
  for await (const { slug, name, names } of withPauses(others))
    builder.add({ siren: slug, legalName: name, acronym: '', tradeNames: names, ...nowhere });
  const index = await runStepsWithPauses(builder.builtInSteps());
  for await (const row of withPauses(rows)) {
    const { candidates } = matchName(index, frenchTerritories(), { ...nowhere, name: row.name, kind: '' });
    propose(
      row,
      candidates.slice(0, 1).flatMap(({ unit }) => otherAt(unit)),
      false,
    );
  }
}
