import { dataDeclarations } from '#app/data.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { appliedMigrations, applyMigration, pendingMigrations } from '#kit/db/migrate.ts';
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

export type RestoredSite = RestoreReport & FinishedRestore;

/** Loads, migrates and applies the obligations in one transaction, so that no failure leaves a copy that takes itself for live. */
export async function restoreSite(target: ConnectionSource, order: RestoreOrder): Promise<RestoredSite> {
  const { backup, manifest, mode } = order;
  let finished: FinishedRestore | undefined;
  const report = await restoreBackup(backup, manifest, target, order.files, async (connection) => {
    const ctx = contextOn(connection, order);
    const { siteId, seq } = await journalPosition(ctx);
    const found = await order.readRecords(siteId);
    const at = ctx.now();
    for (const file of await pendingMigrations(await appliedMigrations(connection)))
      await applyMigration(connection, file, at);
    await loadTimeZone(ctx);
    finished = await finishRestore(ctx, { backupAt: new Date(manifest.createdAt), seq, found, mode });
  });
  return { ...report, ...present(finished, 'a restore is finished before it commits') };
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
