// `node LOADER_OPTIONS bin/run-source.mjs FILE [ARG …]`: runs the test runner, or one of its processes, through source-loader.mjs.
import './preload-builtins.mjs';
import './script-start.mjs';
import { importSource } from './source-loader.mjs';

process.argv.splice(1, 1);
await importSource(process.argv[1]);
