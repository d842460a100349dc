#!/usr/bin/env node
// Runs one of the project's TypeScript scripts: `node bin/with-types.mjs FILE [ARG …]`.
// With `node --enable-source-maps`, stack traces name the lines of the sources.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stop } from 'esbuild';
import { buildScript } from './build-scripts.mjs';
import './script-start.mjs';

const [entry, ...rest] = process.argv.slice(2);
process.argv.splice(1, process.argv.length - 1, resolve(entry), ...rest);
const script = await buildScript(resolve(entry));
await stop();
await import(pathToFileURL(script).href);
