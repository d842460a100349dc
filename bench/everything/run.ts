// Every page, file and form, on the embedded database, beside 500 companies and 5,000: after a write, then again, in processor time.
// Options: STORIES and MINUTES (a pattern of files, and the processor time in which to play them), CONTINUE (keeps the last run's timings and looks for others),
// ROUTES and OVER (a pattern, and milliseconds: only those routes of the last run are timed again), SIZES (5000,500).
import { spawnSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { routes } from '#app/routes.ts';
import { buildFolder } from '../../bin/build-scripts.mjs';
import { filesOf, root, stories } from '../../test/kinds.ts';
import { fewerCollections, withoutWasmInlining } from '../../test/v8-flags.ts';
import {
  largeSize,
  type Pass,
  readTimings,
  routesNotIn,
  type Timing,
  timingsFile,
  usualSize,
  worstMs,
} from './timings.ts';

type Say = (line: string) => void;

const shown = 30;
/** A route cannot grow by more than it takes, so a quicker one is not timed at the usual size. */
const notableMs = 200;

export function benchEverything(say: Say): void {
  const { STORIES = '', ROUTES, OVER, MINUTES, CONTINUE, SIZES = `${largeSize},${usualSize}` } = process.env;
  const isRepeat = ROUTES !== undefined || OVER !== undefined;
  if (!isRepeat && !CONTINUE) rmSync(timingsFile, { force: true });
  const chosen = (): Timing[] =>
    [...readTimings(largeSize).values()].filter(
      (one) => new RegExp(ROUTES ?? '').test(one.key) && worstMs(one) >= Number(OVER ?? 0),
    );
  const known = chosen();
  for (const size of SIZES.split(',').filter(Boolean).map(Number)) {
    if (isRepeat || size !== largeSize)
      timeAgain(size, isRepeat ? known : chosen().filter((one) => worstMs(one) >= notableMs));
    else
      runPass(
        { size, ...(MINUTES && { minutes: Number(MINUTES) }) },
        filesOf(stories).filter((file) => new RegExp(STORIES).test(file)),
      );
  }
  report(say);
}

function timeAgain(size: number, repeated: readonly Timing[]): void {
  const files = new Set(repeated.flatMap(({ origin }) => ('file' in origin ? origin.file : [])));
  runPass({ size, repeated: repeated.map(({ key, origin }) => ({ key, origin })) }, [...files]);
}

/** One bundle holds the stories, which is ten times quicker to build than one for each file. */
function runPass(pass: Pass, files: readonly string[]): void {
  const script = join(buildFolder(), 'script.ts');
  const path = (file: string): string => JSON.stringify(join(root, file));
  const loaders = files.map((file) => `${JSON.stringify(file)}: () => import(${path(file)})`);
  writeFileSync(
    script,
    `import { timeRoutes } from ${path('bench/everything/pass.ts')};
    await timeRoutes(${JSON.stringify(pass)}, { ${loaders.join()} });`,
  );
  // The story files also declare plain tests, which must not run.
  const options = [...fewerCollections, ...withoutWasmInlining, '--test-only'];
  const { status } = spawnSync(process.execPath, [...options, 'bin/with-types.mjs', script], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  if (status !== 0) throw new Error(`the timing of ${pass.size} companies ended with status ${status}`);
}

function report(say: Say): void {
  const usual = readTimings(usualSize);
  const large = [...readTimings(largeSize).values()];
  const missed = routesNotIn(large.map(({ key }) => key));
  const cells = (one: Timing | undefined): string =>
    [one?.afterWrite.ms, one?.again?.ms].map((ms) => String(ms ?? '').padStart(7)).join('');
  const list = (title: string, rank: (one: Timing) => number): void => {
    say(`${title}: ms after a write and again, with ${usualSize} companies | with ${largeSize}`);
    for (const one of large.toSorted((a, b) => rank(b) - rank(a)).slice(0, shown))
      say(`${cells(usual.get(one.key))} |${cells(one)}  ${one.key}`);
  };
  say(
    `everything: ${routes.length - missed.length} routes timed of ${routes.length}; their statements are in ${timingsFile}`,
  );
  say(`Timed with ${largeSize} companies: ${large.length}, of which ${usual.size} with ${usualSize} too`);
  say(`Over a second: ${large.filter((one) => worstMs(one) > 1000).length}`);
  list('The slowest', worstMs);
  list('Those that grow most', (one) => worstMs(one) - worstMs(usual.get(one.key) ?? one));
  say(`Not timed: ${missed.length}`);
  for (const { method, path } of missed) say(`  ${method} ${path}`);
}
