import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import type { SheetsSeen } from '#kit/tables/read-sheets.ts';
import type { SheetKind } from '#kit/tables/upload.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import type { Mark } from '#register/actors/core/actor.rules.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type {
  Difference,
  DifferenceKind,
  ImportSource,
  Outcome,
  PlannedLink,
} from '#register/actors/model/import-plan.rules.ts';
import { type ImportState, leftOutCodes, type RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { GivenSite } from '#register/actors/model/site.rules.ts';
import type { ImportTables, OutcomeCounts } from '#register/actors/model/tables.ts';
import { batchLimits } from './batches/limits.rules.ts';

/** How a sheet was read, once somebody chose. */
export interface Judged {
  readonly sheet: string;
  readonly headerLine: number;
  readonly columns: readonly MappedColumn[];
  readonly defaultKind: Kind | null;
  readonly defaultInclusion: string | null;
  readonly counts: OutcomeCounts;
  readonly difference: string;
}

export interface ImportNow {
  readonly id: string;
  readonly territoryId: string;
  readonly number: string;
  readonly state: ImportState;
  readonly fileName: string;
  readonly fileSha256: string;
  readonly fileBytes: number;
  readonly seen: SheetsSeen;
  readonly source: ImportSource;
  readonly judged: Judged | null;
  /** It was previewed as company facts, which `company_fact_import` keeps under the same id. */
  readonly holdsFacts: boolean;
  readonly startedAt: Date;
  readonly appliedAt: Date | null;
  readonly undoneAt: Date | null;
}

interface Row {
  readonly id: string;
  readonly organisation_id: string;
  readonly number: string;
  readonly state: ImportState;
  readonly file_name: string;
  readonly file_sha256: string;
  readonly file_bytes: bigint;
  readonly file_kind: SheetKind;
  readonly seen: SheetsSeen;
  readonly source_title: string;
  readonly source_publisher: string;
  readonly source_url: string | null;
  readonly source_published: PartialDate | null;
  readonly read_on: string;
  readonly licence: string | null;
  readonly mark: Mark;
  readonly sheet: string | null;
  readonly header_line: number | null;
  readonly columns: readonly MappedColumn[] | null;
  readonly default_kind: Kind | null;
  readonly default_inclusion: string | null;
  readonly counts: OutcomeCounts | null;
  readonly difference: string | null;
  readonly holds_facts: boolean;
  readonly started_at: Date;
  readonly applied_at: Date | null;
  readonly undone_at: Date | null;
}

const importColumns = sql`i.id, i.organisation_id, i.number::text as number, i.state, i.file_name, i.file_sha256, i.file_bytes, i.file_kind, i.seen,
  i.source_title, i.source_publisher, i.source_url, i.source_published, i.read_on, i.licence, i.mark, i.sheet, i.header_line,
  i.columns, i.default_kind, i.default_inclusion, i.counts, i.difference, i.started_at, i.applied_at, i.undone_at,
  exists (select from register.company_fact_import as f where f.id = i.id) as holds_facts`;

/** An import of this organisation; null for any other, which is not told to exist. */
export async function findImport(db: ReadDb, organisationId: string, id: string): Promise<ImportNow | null> {
  if (!isId(id) || !isId(organisationId)) return null;
  const { rows } = await sql<Row>`select ${importColumns} from register.import as i
    where i.id = ${id}::uuid and i.organisation_id = ${organisationId}::uuid`.execute(db);
  return rows[0] === undefined ? null : importOf(rows[0]);
}

/**
 * The same, held until the end of the transaction; every act that changes values waits for the one before it, so that two imports
 * never list the same actor twice.
 */
export async function holdImport(tx: Tx, organisationId: string, id: string): Promise<ImportNow | null> {
  await holdValues(tx);
  return findImport(tx, organisationId, id);
}

/** Null for an import that an earlier release applied. */
export async function recordedMemberships(db: ReadDb, id: string): Promise<number | null> {
  const { rows } = await sql<{ count: number | null }>`
    select membership_count as count from register.import where id = ${id}`.execute(db);
  return rows[0]?.count ?? null;
}

/** Every import of this organisation, the newest first. */
export async function listImports(db: ReadDb, organisationId: string): Promise<ImportNow[]> {
  const { rows } = await sql<Row>`select ${importColumns} from register.import as i
    where i.organisation_id = ${organisationId}::uuid and i.state <> 'abandoned' order by i.number desc`.execute(
    db,
  );
  return rows.map(importOf);
}

function importOf(row: Row): ImportNow {
  const { sheet, header_line: headerLine, columns: chosen, counts, difference } = row;
  const judged =
    sheet === null || headerLine === null || chosen === null || counts === null || difference === null
      ? null
      : {
          sheet,
          headerLine,
          columns: chosen,
          defaultKind: row.default_kind,
          defaultInclusion: row.default_inclusion,
          counts,
          difference,
        };
  return {
    id: row.id,
    territoryId: row.organisation_id,
    number: row.number,
    state: row.state,
    fileName: row.file_name,
    fileSha256: row.file_sha256,
    fileBytes: Number(row.file_bytes),
    seen: row.seen,
    source: {
      title: row.source_title,
      publisher: row.source_publisher,
      url: row.source_url,
      published: row.source_published,
      readOn: row.read_on,
      licence: row.licence,
      mark: row.mark,
    },
    judged,
    holdsFacts: row.holds_facts,
    startedAt: row.started_at,
    appliedAt: row.applied_at,
    undoneAt: row.undone_at,
  };
}

/** A list in the store, that this team sent. */
export interface KeptFile {
  readonly id: string;
  readonly name: string;
  readonly sha256: string;
  readonly size: number;
  readonly kind: SheetKind;
}

/** A file of this organisation; null for any other. */
export async function findKeptFile(db: ReadDb, organisationId: string, id: string): Promise<KeptFile | null> {
  if (!isId(id) || !isId(organisationId)) return null;
  const row = await db
    .withTables<ImportTables>()
    .selectFrom('register.import_file')
    .select(['id', 'name', 'sha256', 'bytes', 'kind'])
    .where('id', '=', id)
    .where('organisation_id', '=', organisationId)
    .where(sql<boolean>`id in (select id from register.kept_import_file)`)
    .executeTakeFirst();
  return row === undefined ? null : { ...row, size: Number(row.bytes) };
}

/** The file that an import read, unless it was discarded. */
export async function fileOfImport(
  db: ReadDb,
  { territoryId, fileSha256 }: ImportNow,
): Promise<KeptFile | null> {
  const { rows } = await sql<{ id: string }>`select id from register.kept_import_file
    where organisation_id = ${territoryId}::uuid and sha256 = ${fileSha256} order by at desc limit 1`.execute(
    db,
  );
  return findKeptFile(db, territoryId, rows[0]?.id ?? '');
}

export interface EarlierImport {
  readonly id: string;
  readonly number: string;
  readonly at: Date;
}

/** The last import of this organisation that wrote these very bytes and was not undone; null when none did. */
export async function importOfFile(
  ctx: Pick<Ctx, 'db'>,
  organisationId: string,
  fileSha256: string,
): Promise<EarlierImport | null> {
  const { rows } =
    await sql<EarlierImport>`select id, number::text as number, applied_at as at from register.import
    where organisation_id = ${organisationId}::uuid and file_sha256 = ${fileSha256} and state = 'applied'
    order by number desc limit 1`.execute(ctx.db);
  return rows[0] ?? null;
}

/** The id of this organisation's latest draft of these bytes. */
export async function draftOfFile(
  db: ReadDb,
  organisationId: string,
  fileSha256: string,
): Promise<string | undefined> {
  const { rows } = await sql<{ id: string }>`select id from register.import
    where organisation_id = ${organisationId}::uuid and file_sha256 = ${fileSha256} and state = 'draft'
    order by number desc limit 1`.execute(db);
  return rows[0]?.id;
}

export interface EarlierSource {
  /** The import that named it last. */
  readonly importId: string;
  readonly title: string;
  readonly publisher: string;
  readonly url: string | null;
  readonly licence: string | null;
}

/** The sources this organisation imported from, the last first. */
export async function earlierSources(ctx: Pick<Ctx, 'db'>, organisationId: string): Promise<EarlierSource[]> {
  const { rows } = await sql<EarlierSource>`
    select id as "importId", source_title as title, source_publisher as publisher, source_url as url, licence from (
      select distinct on (source_title, source_publisher) * from register.import
      where organisation_id = ${organisationId}::uuid and state <> 'abandoned'
      order by source_title, source_publisher, number desc
    ) as one order by number desc limit 50`.execute(ctx.db);
  return rows;
}

/** A row of an import, and the profile it is about when there is one. */
export interface ImportRow {
  readonly line: number;
  readonly cells: readonly string[];
  readonly outcome: Outcome;
  readonly remarks: readonly RowRemark[];
  readonly changes: readonly Difference[];
  readonly links: readonly Omit<PlannedLink, 'toId'>[];
  readonly site: GivenSite | null;
  /** The source that the row cites; null where the list is. */
  readonly source: ImportSource | null;
  readonly slug: string | null;
}

const rowColumns = sql`r.line, r.cells, r.outcome, r.remarks, r.changes, r.links, r.site, r.source, a.slug`;

export interface LineRange {
  readonly first: number;
  readonly last: number;
  /** The number of cells of its widest row. */
  readonly width: number;
}

/** Cuts the rows with these outcomes into batches that fit in memory, in the order of the file. */
export async function lineRanges(
  db: ReadDb,
  importId: string,
  outcomes: readonly Outcome[],
): Promise<LineRange[]> {
  const { rows: rowsMax, characters } = batchLimits;
  const { rows } =
    await sql<LineRange>`select min(line) as first, max(line) as last, max(width) as width from (
      select line, width, sum(size) over (order by line) / ${characters}::int as batch from (
        select line, jsonb_array_length(cells) as width,
          greatest(octet_length(cells::text), ${Math.ceil(characters / rowsMax)}::int) as size
        from register.import_row where import_id = ${importId}::uuid and outcome = any(${outcomes}::text[]) offset 0
      ) as sized
    ) as cut group by batch order by batch`.execute(db);
  return rows;
}

/** Rows of an import with these outcomes, in the order of the file. */
export async function listImportRows(
  ctx: Pick<Ctx, 'db'>,
  importId: string,
  outcomes: readonly Outcome[],
  part: { readonly limit: number; readonly offset: number } | LineRange,
): Promise<ImportRow[]> {
  const cut =
    'limit' in part
      ? sql`order by r.line limit ${part.limit} offset ${part.offset}`
      : sql`and r.line between ${part.first} and ${part.last} order by r.line`;
  const { rows } = await sql<ImportRow>`select ${rowColumns} from register.import_row as r
    left join register.actor as a on a.id = r.actor_id
    where r.import_id = ${importId}::uuid and r.outcome = any(${outcomes}::text[]) ${cut}`.execute(ctx.db);
  return rows;
}

/** Whether the row `r` replaces or clears a value or a figure, other than in an own column. */
const replacesValue = sql`r.changes @> '[{"kind": "shown"}]'
  or jsonb_path_exists(r.remarks, '$[*] ? (exists(@.replaced) || exists(@.superseded.gone[*]) || @.edit.shown.fr[1] != "")')`;

/** The updated rows that change something which is shown. Those that replace a value come first. */
export async function listChangingRows(
  ctx: Pick<Ctx, 'db'>,
  importId: string,
  part: { readonly limit: number; readonly offset: number },
): Promise<ImportRow[]> {
  const { rows } = await sql<ImportRow>`select ${rowColumns} from register.import_row as r
    left join register.actor as a on a.id = r.actor_id
    where r.import_id = ${importId}::uuid and r.outcome = 'updated' and not r.remarks @> '[{"code": "NOTHING_SHOWN"}]'
    order by ${replacesValue} desc, r.line limit ${part.limit} offset ${part.offset}`.execute(ctx.db);
  return rows;
}

/** A condition on an import's row and one of its remarks: a row that is not imported only says why. */
export function isWorthShowing(code: RawBuilder<unknown>): RawBuilder<boolean> {
  return sql`(outcome not in ('alert', 'refused') or ${code} = any(${leftOutCodes}::text[]))`;
}

/** The rows that have one of these remarks, in the order of the file, and how many there are. */
export async function listRemarkedRows(
  ctx: Pick<Ctx, 'db'>,
  importId: string,
  codes: readonly string[],
  part: { readonly limit: number; readonly offset: number },
): Promise<{ readonly rows: ImportRow[]; readonly total: number }> {
  const { rows: lines } = await sql<{ line: number }>`select line from register.import_row
    where import_id = ${importId}::uuid
      and exists (select from jsonb_array_elements(remarks) as remark where remark ->> 'code' = any(${codes}::text[])
        and ${isWorthShowing(sql`remark ->> 'code'`)})
    order by line`.execute(ctx.db);
  const wanted = lines.slice(part.offset, part.offset + part.limit).map(({ line }) => line);
  const { rows } = await sql<ImportRow>`select ${rowColumns} from register.import_row as r
    left join register.actor as a on a.id = r.actor_id
    where r.import_id = ${importId}::uuid and r.line = any(${wanted}::int[]) order by r.line`.execute(ctx.db);
  return { rows, total: lines.length };
}

/** How many values an import brings, by what each does to what is shown. */
export async function countChanges(
  ctx: Pick<Ctx, 'db'>,
  importId: string,
): Promise<ReadonlyMap<DifferenceKind, number>> {
  const { rows } = await sql<{ kind: DifferenceKind; count: number }>`
    select code as kind, count from register.import_count
    where import_id = ${importId}::uuid and subject = 'change'`.execute(ctx.db);
  return new Map(rows.map((row) => [row.kind, row.count]));
}

/**
 * The links that the rule made by itself and that rest on an import: those of actors it created, and those made because it gave a
 * SIREN that nothing else gives. They are taken back with it.
 */
export async function linksOfImport(db: ReadDb, importId: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select l.id from register.unit_link as l
    where l.method in ('identifier', 'rule') and exists (select from register.import_row as r
        where r.import_id = ${importId}::uuid and r.outcome = 'created' and r.actor_id = l.actor_id)
      or l.method = 'identifier' and exists (select from register.standing_value as v where v.actor_id = l.actor_id
          and v.field = 'siren' and v.content = to_jsonb(l.siren) and v.import_id = ${importId}::uuid)
        and not exists (select from register.standing_value as v where v.actor_id = l.actor_id
          and v.field = 'siren' and v.content = to_jsonb(l.siren) and v.import_id is distinct from ${importId}::uuid
          and v.id <> l.value_id)
    order by l.rank`.execute(db);
  return rows.map((row) => row.id);
}
