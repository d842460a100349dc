// Keeps the bundles of the browser's scripts in .cache/assets, each until one of its inputs changes.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync, version } from 'esbuild';
import { versionOf, writeAtomically } from './compile-source.mjs';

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
