import { type Connection, type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { NewerDatabase } from '#kit/db/database-error.ts';
import { lockMigrations, pendingMigrations } from '#kit/db/migrate.ts';
import { loadTables, someTables } from '#kit/db/table-load.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { piecesOf, TemporaryFile } from '#kit/files/temporary-file.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import {
  type ArchiveSource,
  BadBackup,
  type Manifest,
  manifestName,
  parseManifest,
  readArchive,
  signingKeysName,
} from './archive.ts';

/** The target of a restore already holds data; the message says where. */
export class TargetNotEmpty extends Error {}

export interface RestoreReport {
  rows: number;
  files: number;
  /** The key file's text, if the backup holds it. */
  signingKeys?: string;
}

/** Reads the whole file and writes nothing. Throws `BadBackup` unless this program can restore it. */
export async function checkBackup(from: ArchiveSource): Promise<Manifest> {
  let manifest: Manifest | undefined;
  for await (const { bytes } of readArchive(from)) manifest ??= parseManifest(bytes);
  if (!manifest) throw new BadBackup('NOT_A_BACKUP');
  await pendingMigrations(new Map(Object.entries(manifest.migrations))).catch((error: Error) => {
    throw error instanceof NewerDatabase
      ? new BadBackup('NEWER', [manifest?.version ?? [], error.migrations].flat().join(', '))
      : new BadBackup('DAMAGED', error.message);
  });
  return manifest;
}

/** Rebuilds the database as it was, at the backup's version, in one transaction that commits once the files are stored and `finish` has run. */
export function restoreBackup(
  from: ArchiveSource,
  manifest: Manifest,
  source: ConnectionSource,
  store: FileStore,
  finish?: (connection: Connection) => Promise<void>,
): Promise<RestoreReport> {
  const report: RestoreReport = { rows: 0, files: 0 };
  const targets = new Map(manifest.tables.map(({ name, columns }) => [name, `${name} (${columns})`]));
  return inTransaction(source, async (connection) => {
    await connection.exec(lockMigrations);
    const found = await someTables(connection);
    if (found.length > 0) throw new TargetNotEmpty(`DATABASE_URL (${found.join(', ')}…)`);
    await loadTables(connection, Object.keys(manifest.migrations).sort(), async () => {
      for await (const { name, bytes } of readArchive(from)) {
        const [kind, key = ''] = name.split('/');
        const target = targets.get(key);
        if (kind === 'tables' && target && !(bytes instanceof TemporaryFile)) {
          await connection.copy(target, bytes.toString());
          for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) report.rows += 1;
        } else if (kind === 'files') {
          const content = bytes instanceof TemporaryFile ? streamOf(piecesOf(bytes)) : bytes;
          // Pages take a file's media type from the database.
          await store.put(key, content, 'application/octet-stream');
          report.files += 1;
        } else if (name === signingKeysName) report.signingKeys = bytes.toString();
        else if (name !== manifestName) throw new BadBackup('DAMAGED', name);
      }
    });
    for (const [name, value] of Object.entries(manifest.sequences))
      await connection.query('select setval($1::text::regclass, $2)', [name, value]);
    await connection.exec(`analyze ${[...targets.keys()]}`);
    await finish?.(connection);
    return report;
  });
}
