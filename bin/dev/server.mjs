// `server.mjs BUILD_FOLDER [PACKAGE …]`: the server of `npm run dev`. It loads these packages while the previous server still runs,
// waits for its options, runs `totem start` from the build, and ends with its parent.
import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [buildFolder, ...packages] = process.argv.splice(2, Infinity, 'start');
const order = once(process, 'message');
process.on('disconnect', () => process.kill(process.pid));
await import('../preload-builtins.mjs');
await import('../script-start.mjs');
await Promise.allSettled(packages.map((name) => import(name)));
// Starts the process that bundles the browser's files.
(await import('esbuild')).transformSync('');
const [args] = await order;
process.argv.push(...args);
await import(pathToFileURL(join(buildFolder, 'start.js')).href);
