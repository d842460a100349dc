// The database that `totem restore` fills: a server's, or the data folder's.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Settings } from '#app/settings.ts';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { lockFolder } from '#kit/db/folder-lock.ts';
import { openServer } from '#kit/db/server-source.ts';
import { portableSettings } from '#kit/db/table-dump.ts';
import { createFolder } from '#kit/files/sync.ts';
import { embeddedIn, hasEmbedded, openCopy, restoreEmbedded } from '../embedded-folder.ts';
import { backupSeriesOnServer, restoreOnServer } from './restore-on-server.ts';
import type { Fill } from './restore-site.ts';
import { backupSeriesIn, replaceableSchemas, TargetNotEmpty } from './unused-site.ts';

export async function fillTarget<T>({ databaseUrl, dataFolder }: Settings, fill: Fill<T>): Promise<T> {
  if (databaseUrl !== null) return onServer(databaseUrl, (source) => restoreOnServer(source, fill));
  await createFolder(dataFolder);
  return withLock(dataFolder, async () => {
    const replacesSite = hasEmbedded(dataFolder);
    if (replacesSite) await readUnusedSite(dataFolder);
    return restoreEmbedded(dataFolder, (source) =>
      inTransaction(source, async (connection) => {
        await connection.exec(portableSettings);
        return fill((work) => work(connection), replacesSite);
      }),
    );
  });
}

/** The series of backups that the site to replace has written since its first start. Throws if it may not be replaced. */
export async function replacedBackupSeries({ databaseUrl, dataFolder }: Settings): Promise<string | null> {
  if (databaseUrl !== null)
    return onServer(databaseUrl, (source) => inTransaction(source, backupSeriesOnServer));
  if (!hasEmbedded(dataFolder)) return null;
  return (await withLock(dataFolder, () => readUnusedSite(dataFolder))).series;
}

/** Throws `TargetNotEmpty` for a site that is set up, and for a folder that cannot be read, which may be one. */
async function readUnusedSite(dataFolder: string): Promise<{ readonly series: string | null }> {
  if (!existsSync(join(embeddedIn(dataFolder), 'PG_VERSION'))) throw new TargetNotEmpty(dataFolder);
  try {
    const { source, close } = await openCopy(dataFolder);
    return await inTransaction(source, async (connection) => {
      await replaceableSchemas(connection, dataFolder);
      return { series: await backupSeriesIn(connection, 'totem') };
    }).finally(close);
  } catch (cause) {
    throw new TargetNotEmpty(dataFolder, { cause });
  }
}

function onServer<T>(url: string, work: (source: ConnectionSource) => Promise<T>): Promise<T> {
  const source = openServer(url);
  return work(source).finally(() => source.close());
}

async function withLock<T>(dataFolder: string, work: () => Promise<T>): Promise<T> {
  const unlock = await lockFolder(dataFolder);
  return work().finally(unlock);
}
