import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { getRequestListener } from '@hono/node-server';
import { createApp } from '#app/app.ts';
import { loadExample } from '#app/example.ts';
import { openForServing } from '../harness/test-database.ts';
import { type World, worldOn } from '../harness/world.ts';

/** The whole program on a port, with its example and a clock that the test moves: for what takes months. */
export interface ServedWorld extends World {
  readonly url: string;
  stop(): Promise<void>;
}

/** Installs the example as on that moment. */
export async function startWorld(moment: string): Promise<ServedWorld> {
  const source = await openForServing();
  const server = createServer();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const url = `http://localhost:${(server.address() as AddressInfo).port}`;
  const world = worldOn(source, { example: true, sandbox: false, publicUrl: url });
  world.at(moment);
  const author = { kind: 'system', id: 'example', mandateId: null } as const;
  await loadExample({ ...world.ctx, author }, () => {});
  server.on('request', getRequestListener(createApp(world.parts)));
  return {
    ...world,
    url,
    stop: async () => {
      server.closeAllConnections();
      await new Promise((closed) => server.close(closed));
      await source.close();
    },
  };
}
