// `npm run dev [-- OPTIONS OF totem start]`: rebuilds, restarts and reloads the open pages when a file is saved.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createBuilder } from './dev/builder.mjs';
import { undoChangedMigrations } from './dev/migrations.mjs';
import { readOptions } from './dev/options.mjs';
import { createServers } from './dev/servers.mjs';
import { watchFolders } from './dev/watch.mjs';

const root = fileURLToPath(new URL('../', import.meta.url));
const home = join(root, '.cache/dev');
const watchedFolders = ['src', 'migrations', 'templates', 'example', 'docs/guides'];
/** `totem` ends with these after `--help`, on a wrong option, and when its port or its data is not available. */
const exitCodesNoSaveFixes = [0, 2, 3];

const options = readOptions(process.argv.slice(2), process.env, home);
mkdirSync(home, { recursive: true });
const buildFolder = mkdtempSync(join(home, 'build-'));
const builder = createBuilder(root, buildFolder);
const servers = createServers(buildFolder, options, onServerExit);
let isQuitting = false;
let hasServed = false;

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => quit(0));
process.stdout.on('error', () => quit(0));
process.on('exit', () => rmSync(buildFolder, { recursive: true, force: true, maxRetries: 3 }));
// npm passes SIGTERM to its shell, which ends without passing it on.
const launcher = process.ppid;
if (process.env.npm_lifecycle_event === 'dev') setInterval(() => process.ppid !== launcher && quit(0), 250);

if (options.ignored.length > 0) say(`Ignoring ${options.ignored.join(', ')}. Add --keep-env to use them.`);
if (options.ownData) say(`Data folder: ${options.ownData}. Delete it to start again.`);
const watcher = watchFolders(root, watchedFolders);
for (let changed = []; !isQuitting; changed = await watcher.nextChanges()) {
  await update(changed).catch((error) => {
    if (isQuitting) return;
    // esbuild has printed its own errors.
    if (!error?.errors) say(error?.stack ?? String(error));
    say('The build failed. Waiting for the next save.');
  });
}

/** @type {(changed: string[]) => Promise<void>} */
async function update(changed) {
  const began = performance.now();
  const elapsed = () => ((performance.now() - began) / 1000).toFixed(1);
  await builder.build(changed);
  // Files were saved during the build: one restart follows the last of them.
  if (watcher.hasChanges() || isQuitting) {
    watcher.requireUpdate();
    return;
  }
  if (!builder.publish().needsRestart && (await servers.reload())) return say(`Reloaded in ${elapsed()} s.`);
  await servers.stop();
  if (isQuitting) return;
  const undone = options.ownData && undoChangedMigrations(join(root, 'migrations'), options.ownData);
  if (undone) say(`A migration changed: the database is back as it was before ${undone}.`);
  const isFirst = !hasServed;
  const ready = servers.start().then((isServing) => {
    hasServed ||= isServing;
    if (isServing && !isFirst) say(`Restarted in ${elapsed()} s.`);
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
  process.exit(code);
}

/** @type {(line: string) => void} */
function say(line) {
  process.stderr.write(`[dev] ${line}\n`);
}
