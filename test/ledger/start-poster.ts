import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import type { Posting } from '#funding/model/entry.rules.ts';
import { beforeScript, builtUrl } from '../harness/built.ts';
import type { Way } from './ways.ts';

/** Another process, with its own connections. What it dies without answering is `NO_ANSWER`. */
export async function startPoster(home: string) {
  const child = fork(new URL(await builtUrl(new URL('poster.ts', import.meta.url))), [home], {
    // It will not live long enough to gain from optimising the embedded database's code.
    execArgv: ['--liftoff-only', ...beforeScript],
    serialization: 'advanced',
  });
  const ended = once(child, 'close').then(() => 'NO_ANSWER');
  const waiting = new Map<string, (answer: string) => void>();
  await Promise.race([once(child, 'message'), ended]);
  child.on('message', ([key, answer]: [string, string]) => waiting.get(key)?.(answer));
  return {
    post(way: Way, one: Posting): Promise<string> {
      child.send([way, one], () => {});
      return Promise.race([ended, new Promise<string>((resolve) => waiting.set(one.key, resolve))]);
    },
    async kill(): Promise<void> {
      child.kill('SIGKILL');
      await ended;
      assert.equal(child.signalCode, 'SIGKILL', 'the process died by itself');
    },
  };
}
