import { tmpdir } from 'node:os';
import { dataDeclarations } from '#app/data.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { createLive } from '#kit/live/live.ts';

/** A context on a server's URL or an embedded database's folder, without the site: a process starts in a blink. */
export async function openLedger(home: string, { max = 4, template = null as string | null } = {}) {
  const source = home.startsWith('postgres')
    ? openServer(home, { max })
    : await openPglite({ folder: home, template });
  const writer = openDatabase(source);
  const author = { kind: 'system', id: 'example', mandateId: null } as const;
  const ctx: Ctx = {
    db: readOnly(writer),
    writer,
    author,
    now: () => new Date(),
    files: createDiskStore(tmpdir()),
    live: createLive(),
    data: dataDeclarations,
  };
  return { ctx, source, home };
}
export type Ledger = Awaited<ReturnType<typeof openLedger>>;
