import assert from 'node:assert/strict';
import { after, type TestContext, test } from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { journalHead } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openServer } from '#kit/db/server-source.ts';
import type { Live } from '#kit/live/live.ts';
import { connectLive } from '#kit/live/relay.ts';
import { type FaultyProxy, startFaultyProxy } from '../harness/faulty-proxy.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

const server = await postgresServer();
assert.ok(server, 'these tests need a PostgreSQL server');
const direct = await freshDatabase(server);
const source = openServer(direct);
after(async () => {
  await source.close();
  await server.stop();
});

interface Process {
  readonly live: Live;
  /** Between its listening connection and the server. */
  readonly proxy: FaultyProxy;
  readonly logged: unknown[];
}

async function startProcess(t: TestContext, { pool = true, answerMs = 20_000 } = {}): Promise<Process> {
  const url = new URL(direct);
  const socket = url.searchParams.get('host');
  const port = Number(url.port || 5432);
  const proxy = await startFaultyProxy(
    socket ? { path: `${socket}/.s.PGSQL.${port}` } : { host: url.hostname, port },
  );
  url.searchParams.delete('host');
  url.host = `127.0.0.1:${proxy.port}`;
  const own = pool ? null : openServer(url.href);
  const logged: unknown[] = [];
  const { live, close } = await connectLive(
    url.href,
    {
      database: openDatabase(own ?? source),
      lastWrite: async () => '',
      log: (line) => logged.push(line['msg']),
    },
    { checkMs: 40, answerMs },
  );
  t.after(async () => {
    await close();
    await proxy.close();
    await own?.close();
  });
  return { live, proxy, logged };
}

async function until(condition: () => boolean | undefined): Promise<void> {
  for (let turn = 0; turn < 3000 && !condition(); turn += 1) await wait(10);
  assert.ok(condition(), `never true: ${condition}`);
}

/** Waits until the topic changes for `live` after `act`. */
async function hears(live: Live, topic: string, act: () => void): Promise<void> {
  const before = live.version(topic);
  act();
  await until(() => live.version(topic) > before);
}

test('a publication reaches the other process, and its sender once', async (t) => {
  const [one, two] = [await startProcess(t), await startProcess(t)];
  const before = one.live.moment();
  await hears(two.live, 'a', () => one.live.publish('a'));
  await hears(one.live, 'b', () => two.live.publish('b'));
  assert.deepEqual([one.live.version('a'), one.live.version('b')], [before + 1, before + 2]);
});

test('an action tells the other process with its commit, once, and a refused one tells nobody', async (t) => {
  await migrate(source, new Date());
  const [one, two] = [await startProcess(t), await startProcess(t)];
  const writer = openDatabase(source);
  const author = { kind: 'system', id: 'test', mandateId: null } as const;
  const ctx = { db: readOnly(writer), writer, live: one.live, author, now: () => new Date() } as Ctx;
  const [own, other] = [one.live.moment(), two.live.moment()];
  await record(ctx, { event: 'thing.refused', subject: 'test/refused' }, async () => refuse('NO'));
  await record(ctx, { event: 'thing.done', subject: 'test/done' }, async () => ok(null));
  await hears(two.live, 'last', () => one.live.publish('last'));
  assert.deepEqual(
    [one.live.version('test/done'), two.live.version('test/done'), two.live.version('last')],
    [own + 1, other + 1, other + 2],
  );
});

test('where LISTEN hears nothing, the relay says so and polls', async (t) => {
  await migrate(source, new Date());
  const [writer, other] = [openDatabase(source), await startProcess(t)];
  const author = { kind: 'system', id: 'test', mandateId: null } as const;
  const ctx = { db: readOnly(writer), writer, live: other.live, author, now: () => new Date() } as Ctx;
  const logged: unknown[] = [];
  // As behind a transaction pooler, LISTEN succeeds in another database and no notification comes.
  const { live, close } = await connectLive(
    await freshDatabase(server),
    { database: writer, lastWrite: () => journalHead(ctx), log: (line) => logged.push(line['msg']) },
    { checkMs: 40, answerMs: 2_000 },
  );
  t.after(close);
  assert.match(logged.join(), /^LISTEN does not work/);
  await wait(500);
  const before = live.version('test/polled');
  await wait(200);
  assert.equal(live.version('test/polled'), before);
  await record(ctx, { event: 'thing.done', subject: 'test/polled' }, async () => ok(null));
  await until(() => live.version('test/polled') > before);
  assert.deepEqual(other.logged, []);
});

for (const fault of ['cut', 'stall'] as const) {
  test(`after a ${fault}, the relay says so, reconnects and catches up`, async (t) => {
    const one = await startProcess(t, fault === 'stall' ? { answerMs: 1000 } : {});
    const two = await startProcess(t);
    const told: number[] = [];
    one.live.subscribe('a', (version) => told.push(version));
    one.proxy.fail(fault);
    await until(() => one.live.isInterrupted?.());
    two.live.publish('a');
    one.proxy.repair();
    await until(() => !one.live.isInterrupted?.());
    assert.ok(told.length > 0, 'open pages are told to look again');
    assert.deepEqual(one.logged.slice(0, 2), [
      'live relay lost its database connection',
      'live relay reconnected',
    ]);
    await hears(one.live, 'b', () => two.live.publish('b'));
  });
}

test('the others look again when a process disappears, and hear it through its pool meanwhile', async (t) => {
  const [one, two] = [await startProcess(t), await startProcess(t)];
  await hears(two.live, 'never published', () => one.proxy.fail('cut'));
  await until(() => one.live.isInterrupted?.());
  await hears(two.live, 'a', () => one.live.publish('a'));
});

test('what could not be sent at all reaches the others after the reconnection', async (t) => {
  const [one, two] = [await startProcess(t, { pool: false }), await startProcess(t)];
  await hears(two.live, 'a', () => one.proxy.fail('cut'));
  await until(() => one.live.isInterrupted?.());
  one.live.publish('a');
  await hears(two.live, 'a', () => one.proxy.repair());
});
