import { NewerDatabase } from '#kit/db/database-error.ts';
import { pendingMigrations } from '#kit/db/migrate.ts';
import { inBatches, loadTables, type RunStep } from '#kit/db/table-load.ts';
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

/** Rebuilds the database as it was, at the backup's version, and stores the files. */
export async function restoreBackup(
  from: ArchiveSource,
  manifest: Manifest,
  runStep: RunStep,
  store: FileStore | null,
): Promise<RestoreReport> {
  const report: RestoreReport = { rows: 0, files: 0 };
  const targets = new Map(manifest.tables.map(({ name, columns }) => [name, `${name} (${columns})`]));
  await loadTables(runStep, Object.keys(manifest.migrations).sort(), async () => {
    for await (const { name, bytes } of readArchive(from)) {
      const [kind, key = ''] = name.split('/');
      const target = targets.get(key);
      if (kind === 'tables' && target && !(bytes instanceof TemporaryFile)) {
        await runStep((connection) => connection.copy(target, bytes.toString()));
        for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) report.rows += 1;
      } else if (kind === 'files' && store) {
        const content = bytes instanceof TemporaryFile ? streamOf(piecesOf(bytes)) : bytes;
        // Pages take a file's media type from the database.
        await store.put(key, content, 'application/octet-stream');
        report.files += 1;
      } else if (name === signingKeysName) report.signingKeys = bytes.toString();
      else if (name !== manifestName) throw new BadBackup('DAMAGED', name);
    }
  });
  await runStep(async (connection) => {
    for (const [name, value] of Object.entries(manifest.sequences))
      await connection.query('select setval($1::text::regclass, $2)', [name, value]);
  });
  await inBatches(
    runStep,
    manifest.tables.map(({ name }) => `analyze ${name}`),
  );
  return report;
}
