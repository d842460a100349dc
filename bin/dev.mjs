// `npm run dev [-- OPTIONS OF totem start]`: rebuilds, restarts and reloads the open pages when a file is saved.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stop as stopEsbuild } from 'esbuild';
import { undoChangedMigrations } from './dev/migrations.mjs';
import { readOptions } from './dev/options.mjs';
import { programBuilder } from './dev/program.mjs';
import { createServers } from './dev/servers.mjs';
import { watchSources } from './dev/watch.mjs';

const root = fileURLToPath(new URL('../', import.meta.url));
const home = join(root, '.cache/dev');
/** `totem` ends with these after `--help`, on a wrong option, and when its port or its data is not available. */
const exitCodesNoSaveFixes = [0, 2, 3];
const prepareAfterMs = 1500;

const options = readOptions(process.argv.slice(2), process.env, home);
mkdirSync(home, { recursive: true });
const buildFolder = mkdtempSync(join(home, 'build-'));
const servers = createServers(buildFolder, options, onServerExit);
let isQuitting = false;
let hasServed = false;
/** @type {import('./dev/program.mjs').Build | null} */
let lastBuild = null;

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => quit(0));
process.stdout.on('error', () => quit(0));
process.on('exit', () => rmSync(buildFolder, { recursive: true, force: true, maxRetries: 3 }));
// npm passes SIGTERM to its shell, which ends without passing it on.
const launcher = process.ppid;
if (process.env.npm_lifecycle_event === 'dev') setInterval(() => process.ppid !== launcher && quit(0), 250);

if (options.ignored.length > 0) say(`Ignoring ${options.ignored.join(', ')}. Add --keep-env to use them.`);
if (options.ownData) say(`Data folder: ${options.ownData}. Delete it to start again.`);
const buildProgram = await programBuilder(root, buildFolder);
watchSources(root, async (paths) => {
  if (paths.every(isForBrowser) && servers.updateAssets()) return;
  lastBuild = await buildProgram();
  if (lastBuild) await restart(lastBuild.packages);
  else say('The build failed. Waiting for the next save.');
});

/** @type {(path: string) => boolean} */
function isForBrowser(path) {
  return lastBuild !== null && /\.(css|tsx?)$/.test(path) && !lastBuild.sources.has(path);
}

/** @type {(packages: string[]) => Promise<void>} */
async function restart(packages) {
  await servers.stop();
  if (isQuitting) return;
  const undone = options.ownData && undoChangedMigrations(join(root, 'migrations'), options.ownData);
  if (undone) say(`A migration changed: the database is back as it was before ${undone}.`);
  const isFirst = !hasServed;
  const ready = servers.start().then((isServing) => {
    hasServed ||= isServing;
    if (isServing && !isFirst) say('Restarted.');
    // Later, so that the open pages reload first.
    setTimeout(() => isQuitting || servers.prepare(packages), prepareAfterMs);
  });
  // A first start may be installing the example. A later one gives way to the next save, even if it hangs.
  if (isFirst) await ready;
}

/** @type {(code: number | null) => void} */
function onServerExit(code) {
  if (!hasServed && code !== null && exitCodesNoSaveFixes.includes(code)) quit(code);
  else say('Totem has stopped. Waiting for the next save.');
}

/** @type {(code: number) => Promise<void>} */
async function quit(code) {
  if (isQuitting) return;
  isQuitting = true;
  await servers.stop();
  await stopEsbuild();
  process.exit(code);
}

/** @type {(line: string) => void} */
function say(line) {
  process.stderr.write(`[dev] ${line}\n`);
}
