import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { openServer } from '#kit/db/server-source.ts';
import { postgresServer } from '../postgres/server.ts';

test('a connection is opened although the process is blocked for longer than its time limit', async (t) => {
  const server = (await postgresServer()) ?? assert.fail('this test needs a PostgreSQL server');
  const source = openServer(server.url);
  const first = await source.acquire();
  t.after(async () => {
    source.release(first);
    await source.close();
    await server.stop();
  });
  const opening = source.acquire();
  await setImmediate();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4_200);
  const second = await opening;
  const { rows } = await second.query('select 1 as one', []).finally(() => source.release(second));
  assert.deepEqual(rows, [{ one: 1 }]);
});
