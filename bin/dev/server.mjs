// The server of `npm run dev`. It runs `totem start`, and runs it again on the same open database when code is saved.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import '../script-start.mjs';
import { forgetChanged, importSource, replaceSource, useWorkersIn } from '../source-loader.mjs';

const [buildFolder, ...firstArgs] = process.argv.slice(2);
const homeSource = 'src/cli/open-home.ts';
/** The options of the next start, or null to end. */
let nextArgs = firstArgs;
let stopServing = () => process.exit();
let isEnding = false;
/** @type {import('../../src/cli/open-home.ts').Home | undefined} */
let home;

for (const event of ['SIGINT', 'SIGTERM', 'disconnect'])
  process.on(event, () => {
    isEnding = true;
    stopServing();
  });
process.stdout.on('error', () => {});
// A new process reports the error, if it has it too.
process.on('message', (args) => reload(args).catch(() => process.send('restart')));

useWorkersIn(buildFolder);
replaceSource('src/kit/http/build-assets.ts', {
  buildAssets: () => JSON.parse(readFileSync(join(buildFolder, 'assets.json'), 'utf8')),
});
// Each start would add its own collections.
replaceSource('src/kit/base/idle-collection.ts', { collectWhenIdle: () => {} });
const homeExports = await importSource(homeSource);
replaceSource(homeSource, { ...homeExports, openHome: openHomeOnce });

let code = 0;
while (nextArgs && code === 0 && !isEnding) code = await start(nextArgs);
await home?.close();
process.stdout.write('', () => process.exit(code));

/** @type {(args: string[]) => Promise<number>} */
async function start(args) {
  nextArgs = null;
  const { runInProcess } = await importSource('src/cli/run-in-process.ts');
  return runInProcess(['start', ...args], process.env, async () => {
    const stopped = Promise.withResolvers();
    stopServing = stopped.resolve;
    if (!isEnding) await stopped.promise;
  });
}

/** @type {(args: string[]) => Promise<void>} */
async function reload(args) {
  if (!forgetChanged({ kept: homeSource })) return void process.send('restart');
  await importSource('src/cli/serve.ts');
  nextArgs = args;
  stopServing();
}

/** @type {typeof import('../../src/cli/open-home.ts').openHome} */
async function openHomeOnce(...args) {
  home ??= await homeExports.openHome(...args);
  const { openDatabase } = await importSource('src/kit/db/database.ts');
  return {
    ...home,
    // Caches are kept for each of these objects.
    database: openDatabase(home.source),
    // A stop would put it in its stopping state, for good.
    supervised: undefined,
    close: async () => {},
  };
}
