import { filesSubject } from '#journal/public.ts';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { declaredTables, ownedFileQueries } from '#kit/context/declared-tables.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import { DatabaseError } from '#kit/db/database-error.ts';
import { select } from '#kit/db/table-dump.ts';

/** The hashes of the files that a backup's rows own. */
export interface ExpectedFiles {
  readonly all: Set<string>;
  /** Those that the retention task cannot be deleting. */
  readonly inUse: Set<string>;
  /** Those whose loss cannot be accepted, and the store's marker. */
  readonly required: Set<string>;
  /** How many were missing at the last `totem files accept`. */
  readonly acceptedLoss: number;
}

interface FileRow {
  readonly hash: string;
  readonly isWithdrawn?: boolean;
}

/** Call it inside the transaction that reads the rows. */
export async function expectedFiles(
  connection: Connection,
  kind: ConnectionSource['kind'],
  data: readonly DataDeclaration[],
): Promise<ExpectedFiles> {
  const accepted = await selectIfPresent<{ missing: number }>(
    connection,
    `select (data ->> 'missing')::integer as missing from journal.entry
    where subject = '${filesSubject}' order by seq desc limit 1`,
  );
  const expected: ExpectedFiles = {
    all: new Set(),
    inUse: new Set(),
    required: new Set(),
    acceptedLoss: accepted?.[0]?.missing ?? 0,
  };
  const add = (rows: readonly FileRow[] | null, isRequired = false): void => {
    for (const { hash, isWithdrawn } of rows ?? []) {
      expected.all.add(hash);
      if (!isWithdrawn) expected.inUse.add(hash);
      if (!isWithdrawn && isRequired) expected.required.add(hash);
    }
  };
  const read = (query = ''): Promise<FileRow[] | null> =>
    selectIfPresent(connection, `select distinct hash, "isWithdrawn" from (${query}) as owned`);
  for (const { table, files } of declaredTables(data)) {
    if (!files) continue;
    // A release that recorded no deletion kept every file.
    const everyRow = ownedFileQueries({ table, files: { ...files, where: 'true' } });
    for (const [rank, query] of ownedFileQueries({ table, files }).entries())
      add((await read(query)) ?? (await read(everyRow[rank])), files.isRequired);
  }
  if (kind === 'server')
    add(await selectIfPresent(connection, 'select marker as hash from totem.file_store'), true);
  return expected;
}

/** Those of the absent files that make a backup incomplete. */
export function missingAmong(
  absent: readonly string[],
  { inUse, required, acceptedLoss }: ExpectedFiles,
): string[] {
  const lost = absent.filter((hash) => inUse.has(hash));
  return lost.length > acceptedLoss ? lost : lost.filter((hash) => required.has(hash));
}

/** SQLSTATE of an unknown table, and of an unknown column. */
const unknownNames = ['42P01', '42703'];

/** A backup does not migrate, so an earlier release's database may lack a table or a column. The answer is then null. */
async function selectIfPresent<Row>(connection: Connection, query: string): Promise<Row[] | null> {
  await connection.exec('savepoint expected_files');
  try {
    return await select<Row>(connection, query);
  } catch (error) {
    if (error instanceof DatabaseError && unknownNames.includes(error.code ?? '')) return null;
    throw error;
  } finally {
    await connection.exec('rollback to expected_files; release expected_files');
  }
}
