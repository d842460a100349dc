// `server.mjs BUILD_FOLDER [OPTIONS]`: the server of `npm run dev`. It runs `totem start` from the build, and ends with its parent.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import '../script-start.mjs';

const [buildFolder] = process.argv.splice(2, 1, 'start');
process.on('disconnect', () => process.kill(process.pid));
await import(pathToFileURL(join(buildFolder, 'start.js')).href);
