import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { moveEmbedded } from '#cli/move-embedded.ts';
import { sha256 } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { blankArchive, blankFormerFolder, cachedArchive } from '../harness/test-database.ts';
import { Visitor } from '../harness/visitor.ts';
import { type World, worldOn } from '../harness/world.ts';
import { createTables, migrationsOf, postgresMajor, restore, type Snapshot, writeFiles } from './snapshot.ts';

/** Rebuilds the release's data folder, with the PostgreSQL that the release embedded. */
export async function writeReleasedFolder(snapshot: Snapshot, dataFolder: string): Promise<void> {
  writeFiles(join(dataFolder, 'files'), snapshot);
  const folder = join(dataFolder, 'database');
  cpSync(await blankFormerFolder(), folder, { recursive: true });
  const source = await openPglite({ folder, template: null, unsynced: true });
  try {
    assert.equal(await postgresMajor(source), snapshot.postgres);
    await restore(source, snapshot);
  } finally {
    await source.close();
  }
}

/** Moves that folder to today's PostgreSQL, and opens it with today's code. The caller closes `source`. */
export async function moved(snapshot: Snapshot, dataFolder: string): Promise<World> {
  await writeReleasedFolder(snapshot, dataFolder);
  await moveEmbedded(
    dataFolder,
    (source) => migrate(source, new Date(snapshot.takenAt)),
    () => {},
  );
  const source = await openPglite({ folder: join(dataFolder, 'database'), template: null, unsynced: true });
  return worldAt(snapshot, source, dataFolder);
}

/** The same in less time: the release's rows are written straight into today's PostgreSQL. */
export async function upgraded(snapshot: Snapshot, dataFolder: string): Promise<World> {
  writeFiles(join(dataFolder, 'files'), snapshot);
  const template = await releasedTables(snapshot);
  const source = await openPglite({ folder: join(dataFolder, 'database'), template, unsynced: true });
  await restore(source, snapshot);
  await migrate(source, new Date(snapshot.takenAt));
  return worldAt(snapshot, source, dataFolder);
}

/** The archive of the release's empty database, made once for all its fixtures. */
export async function releasedTables(snapshot: Snapshot): Promise<string> {
  const key = sha256([await blankArchive(), ...migrationsOf(snapshot)].join('\n')).slice(0, 16);
  return cachedArchive(`released-${key}`, blankArchive, (source) => createTables(source, snapshot));
}

/** On the clock of the snapshot, so that no deadline has passed and its sessions are still open. */
export function worldAt(snapshot: Snapshot, source: ConnectionSource, dataFolder: string): World {
  const example = snapshot.content === 'example';
  const world = worldOn(source, { example, sandbox: false });
  world.at(snapshot.takenAt);
  // Since format 2, a session opened from the local outbox works in demo mode only.
  const demo = example || snapshot.format !== undefined || snapshot.texts !== undefined;
  const parts: AppParts = { ...world.parts, demo, files: createDiskStore(join(dataFolder, 'files')) };
  const app = createApp(parts);
  return { ...world, parts, ctx: contextOf(parts, nobody), visitor: () => new Visitor(app) };
}
