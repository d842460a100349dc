import { dataDeclarations } from '#app/data.ts';
import { keysInJournal } from '#journal/checkpoints/keys.queries.ts';
import type { PublicKey } from '#journal/checkpoints/keys.rules.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { appliedMigrations, applyMigration, pendingMigrations } from '#kit/db/migrate.ts';
import type { RunStep } from '#kit/db/table-load.ts';
import { createLive } from '#kit/live/live.ts';
import { loadTimeZone } from '#site/core/stored-settings.queries.ts';
import { type FinishedRestore, finishRestore } from '#site/restore/finish.actions.ts';
import { journalPosition } from '#site/restore/queries.ts';
import type { ObligationRecord } from '#site/restore/record.rules.ts';
import type { ChosenMode } from '#site/restore/rules.ts';
import type { ArchiveSource, Manifest } from './archive.ts';
import { type RestoreReport, restoreBackup } from './restore-backup.ts';

interface RestoreOrder extends Pick<Ctx, 'files' | 'now'> {
  readonly backup: ArchiveSource;
  readonly manifest: Manifest;
  readonly mode: ChosenMode | null;
  readRecords(siteId: string): Promise<ObligationRecord[]>;
}

export interface RestoredSite extends RestoreReport, FinishedRestore {
  /** The signing keys that its journal names. */
  readonly publicKeys: readonly PublicKey[];
}

/** Fills an empty database, which nothing else can open until this has succeeded. */
export type Fill<T> = (runStep: RunStep, replacesSite: boolean) => Promise<T>;

/** Loads, migrates and applies the obligations. */
export async function restoreSite(runStep: RunStep, order: RestoreOrder): Promise<RestoredSite> {
  const { backup, manifest, mode } = order;
  const report = await restoreBackup(backup, manifest, runStep, order.files);
  const { siteId, seq } = await runStep((connection) => journalPosition(contextOn(connection, order)));
  const found = await order.readRecords(siteId);
  const at = order.now();
  for (const file of await pendingMigrations(await runStep(appliedMigrations)))
    await runStep((connection) => applyMigration(connection, file, at));
  return runStep(async (connection) => {
    const ctx = contextOn(connection, order);
    await loadTimeZone(ctx);
    const finished = await finishRestore(ctx, { backupAt: new Date(manifest.createdAt), seq, found, mode });
    return { ...report, ...finished, publicKeys: await keysInJournal(ctx) };
  });
}

/** Its transactions are savepoints of the one that is open on this connection. */
function contextOn(connection: Connection, { files, now }: RestoreOrder): Ctx {
  const source: ConnectionSource = {
    kind: 'server',
    acquire: async () => connection,
    release: () => {},
    close: async () => {},
  };
  const writer = openDatabase(source, { sandbox: true });
  const author = { kind: 'system', id: 'command-line', mandateId: null } as const;
  return { db: readOnly(writer), writer, now, files, live: createLive(), data: dataDeclarations, author };
}
