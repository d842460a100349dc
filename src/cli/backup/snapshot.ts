// The database as the server's own backup reads it. The embedded one has one connection, so a child process reads a copy.
// A small host has no room for that process: the backup takes the connection, and requests wait until its rows are read.
import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { endIdleProcess, makeRoomFor } from '#kit/base/job-process.ts';
import { isSmallHost } from '#kit/base/memory-room.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { requireFreeBytes } from '#kit/db/disk-space.ts';
import { openPgliteApart } from '#kit/db/pglite-source.ts';
import { createFolder } from '#kit/files/sync.ts';
import { snapshotsIn } from '../control.ts';
import { copyEmbedded, embeddedBytes } from '../embedded-folder.ts';
import type { Opened } from '../open-home.ts';
import { spareBytes } from './stores.ts';

/** About what writing, compressing and checking an archive take. */
const backupMegabytes = 80;

/** The disk space that `openSnapshot` takes. */
export async function snapshotBytes(dataFolder: string, { kind }: ConnectionSource): Promise<number> {
  return kind === 'server' || isSmallHost() ? 0 : embeddedBytes(dataFolder);
}

export async function openSnapshot(dataFolder: string, live: ConnectionSource): Promise<Opened> {
  const asItIs = { source: live, close: async () => {} };
  if (live.kind === 'server') return asItIs;
  if (isSmallHost()) {
    await endIdleProcess();
    await makeRoomFor(backupMegabytes);
    return asItIs;
  }
  requireFreeBytes(dataFolder, spareBytes + (await snapshotBytes(dataFolder, live)));
  const folder = join(snapshotsIn(dataFolder), randomUUID());
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    await createFolder(snapshotsIn(dataFolder));
    await copyEmbedded(dataFolder, live, folder);
    const source = await openPgliteApart({ folder, template: null, unsynced: true });
    return { source, close: () => source.close().then(remove, remove) };
  } catch (error) {
    await remove();
    throw error;
  }
}
