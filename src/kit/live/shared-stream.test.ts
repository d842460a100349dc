import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { sendWithHeartbeat } from '../http/stream.ts';
import { createLive, murmurOf } from './live.ts';
import { heartbeatMs, retryMs, silenceMs } from './pace.ts';
import { createSharedStream, type Watch } from './shared-stream.ts';

interface Opened {
  readonly address: string;
  readonly send: (data: string) => void;
  readonly fail: () => void;
  closed: boolean;
}

function setUp(t: TestContext): { watch: Watch; opened: Opened[] } {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const opened: Opened[] = [];
  const watch = createSharedStream((address, send, fail) => {
    const stream = { address, send, fail, closed: false };
    opened.push(stream);
    return () => {
      stream.closed = true;
    };
  });
  return { watch, opened };
}

test('pages share one stream, and each hears its own subject', (t) => {
  const { watch, opened } = setUp(t);
  const heard: string[] = [];
  const page = (subject: string): (() => void) =>
    watch({ subject }, (version) => heard.push(`${subject} ${version}`));
  const leaves = [page('b'), page('a')];
  opened.at(-1)?.send('a 7');
  leaves.push(page('a'));
  opened.at(-1)?.send('b unknown');
  assert.deepEqual(heard, ['a 7', 'a 7', 'b null']);
  const addresses = (): string[] => opened.filter((one) => !one.closed).map((one) => one.address);
  assert.deepEqual(addresses(), ['/en-direct?sujets=a,b']);
  for (const leave of leaves) leave();
  t.mock.timers.tick(60_000);
  assert.deepEqual(addresses(), []);
});

test('a stream that fails or falls silent is reported within five seconds, and reopened', (t) => {
  const { watch, opened } = setUp(t);
  const heard: (number | null)[] = [];
  watch({ subject: 'a' }, (version) => heard.push(version));
  opened[0]?.fail();
  t.mock.timers.tick(retryMs);
  opened[1]?.send('a 1');
  t.mock.timers.tick(silenceMs - 1);
  assert.deepEqual(heard, [null, 1]);
  t.mock.timers.tick(5000 - silenceMs);
  assert.deepEqual(heard, [null, 1, null]);
  t.mock.timers.tick(retryMs);
  assert.deepEqual(
    opened.map((one) => one.closed),
    [true, true, false],
  );
});

test('the server repeats what it last told, and says when it cannot know', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const live = createLive();
  for (let page = 0; page < 1000; page += 1) live.subscribe('a', () => {});
  const sent: string[] = [];
  const leave = sendWithHeartbeat(live, 'a', (text) => sent.push(text.slice('data: '.length).trim()));
  live.publish(murmurOf('a'));
  t.mock.timers.tick(heartbeatMs);
  assert.deepEqual(sent.splice(0), ['a 0', 'a 0'], 'a heartbeat does not hurry throttled changes');
  live.interrupt();
  live.publish('a');
  t.mock.timers.tick(heartbeatMs);
  live.resume();
  leave();
  t.mock.timers.tick(heartbeatMs);
  assert.deepEqual(sent, ['a unknown', 'a unknown', 'a unknown', 'a 3']);
});

test('a public page comes to the tabs that show it, and the version to all', (t) => {
  const { watch, opened } = setUp(t);
  const heard: string[] = [];
  for (const path of ['/one', '/two', undefined])
    watch({ subject: 'a', path }, (version, pushed) => heard.push(`${path} ${version} ${pushed?.page}`));
  assert.equal(opened.at(-1)?.address, '/en-direct?sujets=a&page=a%20%2Fone&page=a%20%2Ftwo');
  opened.at(-1)?.send('a 7 /two QUJD');
  assert.deepEqual(heard.splice(0), ['/two 7 QUJD']);
  opened.at(-1)?.send('a 7');
  assert.deepEqual(heard, ['/one 7 undefined', '/two 7 undefined', 'undefined 7 undefined']);
});

test('the server sends a page before its version, and never after a later version', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const live = createLive();
  const sent: string[] = [];
  const asked: ((page: string | undefined) => void)[] = [];
  const render = async (page: string | undefined): Promise<string[]> => {
    asked.shift()?.(page);
    await new Promise(setImmediate);
    return sent.splice(0);
  };
  const leave = sendWithHeartbeat(live, 'a', (text) => sent.push(text.slice('data: '.length).trim()), {
    paths: ['/p'],
    read: () => new Promise((resolve) => asked.push(resolve)),
  });
  live.publish('a');
  assert.deepEqual(await render('ONE'), ['a 0', 'a 1 /p ONE', 'a 1']);
  live.publish('a');
  assert.deepEqual(await render(undefined), ['a 2'], 'without a page, the screen is left to fetch it');
  live.publish('a');
  live.publish('a');
  t.mock.timers.tick(heartbeatMs);
  assert.deepEqual(await render('LATE'), ['a 4'], 'a slow page does not hold back the heartbeat');
  assert.deepEqual(await render('LATE'), []);
  live.publish('a');
  leave();
  assert.deepEqual(await render('AFTER'), []);
});
