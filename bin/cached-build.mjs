// Keeps the bundles of the browser's scripts in .cache/assets, each until one of its inputs changes.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync, version } from 'esbuild';

/**
 * esbuild's `buildSync`, for `buildAssets`, which reads only the text of the output.
 * @type {(options: import('esbuild').BuildOptions) => { outputFiles: { text: string }[] }}
 */
export function cachedBuild(options) {
  const name = createHash('sha1').update(`${options.entryPoints} ${options.minify}`).digest('hex');
  const file = fileURLToPath(new URL(`../.cache/assets/${name}.json`, import.meta.url));
  const key = JSON.stringify([version, options]);
  const kept = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null;
  if (kept?.key === key && kept.inputs.every(([path, seen]) => versionOf(path) === seen)) return kept;

  const began = Date.now();
  const { metafile, outputFiles } = buildSync({ ...options, metafile: true });
  const paths = Object.keys(metafile.inputs)
    .map((input) => resolve(input))
    .filter(existsSync);
  const built = {
    key,
    inputs: paths.map((path) => [path, versionOf(path)]),
    outputFiles: outputFiles.map(({ text }) => ({ text })),
  };
  // A file saved during the build may have been read before the save.
  if (paths.every((path) => statSync(path).ctimeMs < began)) writeAtomically(file, JSON.stringify(built));
  return built;
}

/**
 * Changes whenever the file is written or replaced; empty for a missing file.
 * @type {(path: string) => string}
 */
function versionOf(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats ? `${stats.ino} ${stats.size} ${stats.mtimeMs}` : '';
}

/**
 * Another process may be reading the file.
 * @type {(file: string, text: string) => void}
 */
function writeAtomically(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, text);
  renameSync(`${file}.${process.pid}`, file);
}
