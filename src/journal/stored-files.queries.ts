import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredTables, ownedFileQueries } from '#kit/context/declared-tables.ts';
import { type FileStore, isStored } from '#kit/files/file-store.ts';
import { type Findings, faultsNamed, type RecordFault } from './seals.rules.ts';

function ownedFilesQuery({ data }: Pick<Ctx, 'data'>): RawBuilder<OwnedFile> {
  return sql.raw(declaredTables(data).flatMap(ownedFileQueries).join(' union all '));
}

interface OwnedFile {
  readonly table: string;
  readonly key: string;
  readonly hash: string;
  readonly isWithdrawn: boolean;
}

/** Longer than the retention job takes between removing a file and recording that it did. */
export const deletionMs = 5000;

/** Reads again every file that a row owns, one at a time. A file is named by its row: its hash would confirm a guess. */
export async function verifyFiles(
  ctx: Pick<Ctx, 'db' | 'files' | 'data'>,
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
    if ([...wrong.keys()].some((hash) => byHash.get(hash)?.some((file) => file.isWithdrawn))) await pause();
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
export async function missingFileTables(ctx: Pick<Ctx, 'db' | 'files' | 'data'>): Promise<string[]> {
  return tablesOf(await missingFiles(ctx));
}

/**
 * The same on a running site, where the retention job may have removed a withdrawn file and not recorded it yet. It waits for that
 * record only when such files decide whether more than `accepted` are missing.
 */
export async function lostFileTables(
  ctx: Pick<Ctx, 'db' | 'files' | 'data'>,
  accepted: number,
  pause: () => Promise<unknown> = () => sleep(deletionMs),
): Promise<string[]> {
  const missing = await missingFiles(ctx);
  const inUse = [...missing.values()].filter((owners) => owners.some((file) => !file.isWithdrawn));
  if (missing.size <= accepted || inUse.length > accepted) return tablesOf(missing);
  await pause();
  return tablesOf(new Map([...(await missingFiles(ctx))].filter(([hash]) => missing.has(hash))));
}

/** The owners of each missing file, by its hash. */
async function missingFiles(ctx: Pick<Ctx, 'db' | 'files' | 'data'>): Promise<Map<string, OwnedFile[]>> {
  const missing = Map.groupBy(await ownedFiles(ctx), (file) => file.hash);
  for await (const hash of ctx.files.list()) missing.delete(hash);
  return missing;
}

function tablesOf(files: ReadonlyMap<string, readonly OwnedFile[]>): string[] {
  return [...files.values()].flatMap((owners) => owners.at(-1)?.table ?? []);
}

/** Quick on any number of files: it finds a lost disk, and may overlook a single lost file. */
export async function isSampleStored(ctx: Pick<Ctx, 'db' | 'files' | 'data'>): Promise<boolean> {
  const { rows } = await sql<{ hash: string }>`select distinct hash from (${ownedFilesQuery(ctx)}) as owned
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

async function ownedFiles(ctx: Pick<Ctx, 'db' | 'data'>): Promise<OwnedFile[]> {
  return (await sql<OwnedFile>`${ownedFilesQuery(ctx)} order by 1, 2`.execute(ctx.db)).rows;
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
 * logo. Besides the declared files, it reads the columns whose name or type suggests one. The register's JSON is left out: it is
 * large and holds cells of spreadsheets.
 */
export async function namedInRecords(
  ctx: Pick<Ctx, 'db' | 'data'>,
  keys: readonly string[],
  exceptTables: readonly string[],
): Promise<Set<string>> {
  const columns = await sql<{ schema: string; table: string; column: string }>`
    select nspname::text as schema, relname::text as table, attname::text as column
    from pg_class join pg_namespace on pg_namespace.oid = relnamespace
    join pg_attribute on attrelid = pg_class.oid and attnum > 0 and not attisdropped
    where relkind in ('r', 'p') and nspname in ('evidence', 'register', 'council', 'label', 'funding', 'outreach', 'reports', 'site')
      and nspname || '.' || relname not in (${sql.join(exceptTables)})
      and (attname ~ 'sha256|piece|file|logo|photo' or atttypid = 'jsonb'::regtype and nspname <> 'register')`.execute(
    ctx.db,
  );
  const texts = columns.rows.map(
    ({ schema, table, column }) => sql`select ${sql.id(column)}::text as text from ${sql.id(schema, table)}`,
  );
  texts.push(sql`select hash from (${ownedFilesQuery(ctx)}) as owned
    where "table" not in (${sql.join(exceptTables)}) and hash = any(${keys}::text[])`);
  const { rows } = await sql<{ key: string }>`
    select distinct found[1] as key from (${sql.join(texts, sql` union all `)}) as records,
      regexp_matches(text, '[0-9a-f-]{36,}', 'g') as found
    where found[1] in (select jsonb_array_elements_text(${JSON.stringify(keys)}::jsonb))`.execute(ctx.db);
  return new Set(rows.map((row) => row.key));
}
