import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type FileStore, isStored } from '#kit/files/file-store.ts';
import { type Findings, faultsNamed, type RecordFault } from './seals.rules.ts';

const reportPhotos = `jsonb_path_query(settings, 'strict $.**.sha256') #>> '{}'`;

/** The sealed rows that own stored files: the table, its key, the files' hashes, and which rows count. */
export const fileOwners: readonly (readonly [table: string, key: string, hash: string, where?: string])[] = [
  ['evidence.piece', 'id', 'sha256', 'not exists (select from evidence.piece_deletion where piece_id = id)'],
  [
    'register.import_file',
    'id',
    'sha256',
    'not exists (select from register.import_file_deletion where file_id = id)',
  ],
  ['register.logo', 'rank', 'sha256'],
  ['register.logo_proposal', 'claim_id', 'sha256'],
  ['funding.statement', 'id', 'file_sha256'],
  ['people.letterhead', 'seq', `content ->> 'logo'`],
  ['reports.edition', 'id', 'pdf_fr_sha256'],
  ['reports.edition', 'id', 'pdf_en_sha256'],
  ['reports.edition', 'id', 'docx_fr_sha256'],
  ['reports.edition', 'id', 'docx_en_sha256'],
  ['reports.edition', 'id', reportPhotos],
  ['reports.draft', `territory_id, ', ', year`, reportPhotos],
  ['site.page_image', 'id', 'sha256'],
  ['site.post_image', 'id', 'sha256'],
  ['site.identity', 'territory_id', `content #>> '{logo,sha256}'`],
];

const ownedFilesQuery = sql.raw(
  fileOwners
    .map(
      ([table, key, hash, where = 'true']) =>
        `select '${table}' as "table", concat(${key}) as key, owned_file.hash
        from ${table}, lateral (select ${hash} as hash) as owned_file where owned_file.hash is not null and ${where}`,
    )
    .join(' union all '),
);

interface OwnedFile {
  readonly table: string;
  readonly key: string;
  readonly hash: string;
}

/** Longer than the retention job takes between removing a file and recording that it did. */
const deletionMs = 5000;

/** Reads again every file that a sealed row owns, one at a time. A file is named by its row: its hash would confirm a guess. */
export async function verifyFiles(
  ctx: Pick<Ctx, 'db' | 'files'>,
  pause: () => Promise<unknown> = () => sleep(deletionMs),
): Promise<Findings> {
  const byHash = Map.groupBy(await ownedFiles(ctx), (file) => file.hash);
  const wrong = new Map<string, RecordFault['fault']>();
  for (const hash of byHash.keys()) {
    const fault = await faultOf(ctx.files, hash);
    if (fault) wrong.set(hash, fault);
  }
  const faults: RecordFault[] = [];
  if (wrong.size > 0) {
    if (await isAnyWithdrawn(ctx, [...wrong.keys()])) await pause();
    for (const { table, key, hash } of await ownedFiles(ctx)) {
      const fault = wrong.has(hash) && (await faultOf(ctx.files, hash));
      if (fault) faults.push({ fault, table, key });
    }
  }
  return { checked: byHash.size, faultCount: faults.length, faults: faults.slice(0, faultsNamed) };
}

/** The files whose absence is looked for first. Hashes are random, so the first ones are a fair sample. */
const sampleSize = 20;

export const filesSubject = 'journal/files';

/** For each file that records own and the store lacks, the table of one of its owners. Reads no file. */
export async function missingFileTables(ctx: Pick<Ctx, 'db' | 'files'>): Promise<string[]> {
  const missing = new Map((await ownedFiles(ctx)).map((file) => [file.hash, file.table]));
  for await (const hash of ctx.files.list()) missing.delete(hash);
  return [...missing.values()];
}

/** Quick on any number of files: it finds a lost disk, and may overlook a single lost file. */
export async function isSampleStored(ctx: Pick<Ctx, 'db' | 'files'>): Promise<boolean> {
  const { rows } = await sql<{ hash: string }>`select distinct hash from (${ownedFilesQuery}) as owned
    where hash ~ '^[0-9a-f]{64}$' order by hash limit ${sampleSize}`.execute(ctx.db);
  const found = await Promise.all(rows.map(({ hash }) => isStored(ctx.files, hash)));
  return found.every(Boolean);
}

/** The last `totem files accept`: its row in the journal, and how many files were missing then. */
export async function acceptedLoss({ db }: Pick<Ctx, 'db'>): Promise<{ seq: bigint; missing: number }> {
  const { rows } = await sql<{ seq: bigint; missing: number }>`
    select seq, (data ->> 'missing')::integer as missing from journal.entry
    where subject = ${filesSubject} order by seq desc limit 1`.execute(db);
  return rows[0] ?? { seq: 0n, missing: 0 };
}

async function ownedFiles({ db }: Pick<Ctx, 'db'>): Promise<OwnedFile[]> {
  return (await sql<OwnedFile>`${ownedFilesQuery} order by 1, 2`.execute(db)).rows;
}

async function isAnyWithdrawn({ db }: Pick<Ctx, 'db'>, hashes: readonly string[]): Promise<boolean> {
  const { rows } = await sql`select 1 from evidence.piece join evidence.piece_withdrawal on piece_id = id
    where sha256 in (select jsonb_array_elements_text(${JSON.stringify(hashes)}::jsonb)) limit 1`.execute(db);
  return rows.length > 0;
}

async function faultOf(files: FileStore, hash: string): Promise<RecordFault['fault'] | null> {
  const bytes = /^[0-9a-f]{64}$/.test(hash) ? await files.get(hash) : null;
  if (bytes === null) return 'FILE_MISSING';
  const digest = createHash('sha256');
  for await (const chunk of bytes) digest.update(chunk);
  return digest.digest('hex') === hash ? null : 'FILE_ALTERED';
}

/**
 * Which of these hashes and document ids stand in another record: a filing, a convocation, a report, an import, a bank statement, a
 * logo. The columns are read from the schema, so a table added later protects its files too. The register's JSON is left out: it is
 * large and holds cells of spreadsheets.
 */
export async function namedInRecords(
  ctx: Pick<Ctx, 'db'>,
  keys: readonly string[],
  exceptTables: readonly string[],
): Promise<Set<string>> {
  const columns = await sql<{ schema: string; table: string; column: string }>`
    select tables.schemaname::text as schema, tables.tablename::text as table, attname::text as column
    from pg_tables as tables
    join pg_attribute on attrelid = format('%I.%I', schemaname, tablename)::regclass and attnum > 0 and not attisdropped
    where schemaname in ('evidence', 'register', 'council', 'label', 'funding', 'outreach', 'reports', 'site')
      and schemaname || '.' || tablename not in (${sql.join(exceptTables)})
      and (attname ~ 'sha256|piece|file|logo|photo' or atttypid = 'jsonb'::regtype and schemaname <> 'register')`.execute(
    ctx.db,
  );
  const texts = columns.rows.map(
    ({ schema, table, column }) => sql`select ${sql.id(column)}::text as text from ${sql.id(schema, table)}`,
  );
  const { rows } = await sql<{ key: string }>`
    select distinct found[1] as key from (${sql.join(texts, sql` union all `)}) as records,
      regexp_matches(text, '[0-9a-f-]{36,}', 'g') as found
    where found[1] in (select jsonb_array_elements_text(${JSON.stringify(keys)}::jsonb))`.execute(ctx.db);
  return new Set(rows.map((row) => row.key));
}
