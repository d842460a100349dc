// Lets tests and benchmarks import .tsx: Node strips types from .ts by itself, but does not know JSX.
// A synchronous hook and one esbuild call per file, kept by content beside the installed packages.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire, registerHooks } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import './engine.mjs';

const require = createRequire(import.meta.url);
const { version } = require('esbuild/package.json');
const kept = fileURLToPath(new URL('../node_modules/.cache/totem/tsx/', import.meta.url));

const root = new URL('../', import.meta.url).href;
const resolved = new Map();

registerHooks({
  // Node reads package.json and the disk again for each import of a file, which is a quarter of the time that loading takes.
  resolve(specifier, context, nextResolve) {
    const { parentURL = '' } = context;
    const isOwn = parentURL.startsWith(root) && !parentURL.includes('/node_modules/');
    if (!isOwn || !/^[#.].*\.tsx?$/.test(specifier)) return nextResolve(specifier, context);
    const key = specifier.startsWith('#') ? specifier : new URL(specifier, parentURL).href;
    if (!resolved.has(key)) resolved.set(key, { ...nextResolve(specifier, context), shortCircuit: true });
    return resolved.get(key);
  },
  load(url, context, nextLoad) {
    if (!url.endsWith('.tsx')) return nextLoad(url, context);
    const file = fileURLToPath(url);
    return { format: 'module', source: transformed(file, readFileSync(file, 'utf8')), shortCircuit: true };
  },
});

function transformed(file, text) {
  const place = join(kept, `${createHash('sha256').update(`${version}\n${file}\n${text}`).digest('hex')}.js`);
  try {
    return readFileSync(place, 'utf8');
  } catch {
    const { code } = require('esbuild').transformSync(text, {
      loader: 'tsx',
      jsx: 'automatic',
      jsxImportSource: 'preact',
      sourcefile: file,
      sourcemap: 'inline',
      target: 'node22',
      format: 'esm',
    });
    keep(place, code);
    return code;
  }
}

/** Written whole or not at all; a folder that cannot be written only makes the next start slower. */
function keep(place, code) {
  try {
    mkdirSync(kept, { recursive: true });
    const unfinished = `${place}.${process.pid}`;
    writeFileSync(unfinished, code);
    renameSync(unfinished, place);
  } catch {
    // Read-only installation.
  }
}
