// Runs test files in this process, without the async hook by which node:test tells which test an uncaught error came from.
// The hook runs for every promise, stories make millions, and no option turns it off.
// An uncaught error still fails the run but names no test, and `describe` does not group tests.
import { type AsyncHook, createHook } from 'node:async_hooks';
import { readFileSync, writeFileSync } from 'node:fs';
import { url as debuggerUrl } from 'node:inspector';
import { join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { setFlagsFromString } from 'node:v8';
import { importSource, useWorkersIn } from '../bin/source-loader.mjs';
import { running as current, loading, loadingMark, takeSetUpMs } from './current-test.ts';

const fewFiles = 3;
const longestTestMs = 900_000;
/** Tests may replace the global timers. */
const timers = { setTimeout, clearTimeout };
const seconds: Record<string, number> = {};
let runningFile = '';

const [folder = ''] = process.argv.slice(2);
useWorkersIn(folder);
await runFiles(JSON.parse(readFileSync(join(folder, 'files.json'), 'utf8')), join(folder, 'times.json'));

/** The seconds of each file's tests, without set-up, go to `timesFile` as the files end. */
async function runFiles(files: readonly string[], timesFile: string): Promise<void> {
  // Stories last minutes, long enough to gain from optimising more of the embedded database than bin/engine.mjs does.
  if (files.length > fewFiles && files.some((path) => /\.story\.|\bstories\b/.test(path)))
    setFlagsFromString('--wasm-tiering-budget=13000000');
  // V8's default: bin/engine.mjs saves memory with more collections.
  setFlagsFromString('--heap-growing-percent=0');
  const saveTimes = (): void => writeFileSync(timesFile, JSON.stringify(seconds));
  process.on('exit', saveTimes);
  // A test may stay at a breakpoint for any time.
  if (!debuggerUrl()) withoutAsyncHook(timeTests);

  // No test starts before every file is loaded, or the `after` hooks would run as soon as the first files had ended.
  const allLoaded = Promise.withResolvers<void>();
  for (const path of files) {
    const errors: unknown[] = [];
    void test(loadingMark + path, async () => {
      await allLoaded.promise;
      saveTimes();
      runningFile = path;
      seconds[path] = 0;
      if (errors.length > 0) throw errors[0];
    });
    loading.file = path;
    await importSource(path).catch((error: unknown) => errors.push(error));
  }
  allLoaded.resolve();
}

/** node:test enables its hook when it is first used. */
function withoutAsyncHook(start: () => void): void {
  const prototype = Object.getPrototypeOf(createHook({})) as AsyncHook;
  const { enable } = prototype;
  prototype.enable = function (this: AsyncHook): AsyncHook {
    return this;
  };
  start();
  prototype.enable = enable;
}

/** A subtest inherits these hooks; its time goes to its parent. */
function timeTests(): void {
  let running: { readonly name: string; readonly started: number; readonly limit: NodeJS.Timeout } | null =
    null;
  let isSkipped = false;
  const end = (): void => {
    if (!running) return;
    timers.clearTimeout(running.limit);
    const spent = performance.now() - running.started - takeSetUpMs();
    seconds[runningFile] = (seconds[runningFile] ?? 0) + spent / 1000;
    running = null;
    current.test = null;
  };
  beforeEach((context) => {
    const { name } = context;
    // Node 20 runs no `afterEach` for a test that skipped itself.
    if (isSkipped) end();
    isSkipped = false;
    if (running || name.startsWith(loadingMark)) return;
    takeSetUpMs();
    if ('skip' in context) {
      const skip = context.skip.bind(context);
      context.skip = (reason) => {
        isSkipped = true;
        skip(reason);
      };
      current.test = context;
    }
    const limit = timers.setTimeout(() => stopOnHungTest(name), longestTestMs).unref();
    running = { name, started: performance.now(), limit };
  });
  afterEach(({ name }) => {
    if (running?.name === name) end();
  });
}

function stopOnHungTest(name: string): void {
  process.stderr.write(`\n✖ ${name} — ${runningFile}\nstill running after ${longestTestMs / 1000} s\n`);
  process.exit(1);
}
