import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { getRequestListener } from '@hono/node-server';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { openDatabase } from '#kit/db/database.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { createLive } from '#kit/live/live.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { assets } from '../harness/assets.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { openForServing } from '../harness/test-database.ts';

/** The whole program on a port, its people those of the example, who begin with an empty register. */
export interface PeopleApp {
  readonly url: string;
  readonly parts: AppParts;
  stop(): Promise<void>;
}

/** `more` gives the parts that need to know the program's address. With `example: false` the instance is empty. */
export async function startPeople(more?: (url: string) => Promise<Partial<AppParts>>): Promise<PeopleApp> {
  const source = await openForServing();
  const server = createServer();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const url = `http://localhost:${(server.address() as AddressInfo).port}`;
  const parts: AppParts = {
    database: openDatabase(source, { sandbox: false }),
    now: wallClock,
    files: createDiskStore(filesFolder()),
    live: createLive(),
    log: (line) => process.stderr.write(`${JSON.stringify(line)}\n`),
    assets,
    demo: true,
    example: true,
    publicUrl: url,
    ...(await more?.(url)),
  };
  if (parts.example)
    await loadPeopleExample({
      ...contextOf(parts, nobody),
      author: { kind: 'system', id: 'example', mandateId: null },
    });
  server.on('request', getRequestListener(createApp(parts)));
  return {
    url,
    parts,
    stop: async () => {
      server.closeAllConnections();
      await new Promise((closed) => server.close(closed));
      await source.close();
    },
  };
}
