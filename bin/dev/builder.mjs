// What `npm run dev` builds: the browser's files, and Totem's threads and child processes. The server loads its own sources.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildScripts } from '../build-scripts.mjs';
import { compileSource, versionOf } from '../compile-source.mjs';
import { createAssetBuilder, withReload } from './assets.mjs';

/** The server may have read any other file once and kept it, as it does these two style sheets for its SVG files. */
const reloadable = /^src\/.*(\.tsx?|(?<!\/tokens|\/picture)\.css)$/;

/**
 * @typedef {object} Builder
 * @property {(changed: string[]) => Promise<void>} build Rejects when a file has a syntax error.
 * @property {() => { needsRestart: boolean }} publish Gives the next start the last build.
 */

/** @type {(root: string, outdir: string) => Builder} */
export function createBuilder(root, outdir) {
  const buildAssets = createAssetBuilder(root, outdir);
  /** The paths saved since the last start. */
  let saved = [];
  /** @type {string[] | null} */
  let workerSources = null;
  /** @type {import('./assets.mjs').BuiltAssets | null} */
  let assets = null;
  const needsRestart = () =>
    !workerSources || saved.some((path) => !reloadable.test(path) || workerSources.includes(path));

  return {
    build: async (changed) => {
      saved = [...new Set([...saved, ...changed])];
      for (const path of saved.filter((one) => /\.tsx?$/.test(one))) {
        const version = versionOf(join(root, path));
        if (version) await compileSource(join(root, path), version).catch(printAndThrow);
      }
      if (needsRestart()) workerSources = await buildScripts(outdir, {});
      assets = await buildAssets();
    },
    publish: () => {
      writeFileSync(join(outdir, 'assets.json'), JSON.stringify(withReload(assets)));
      const published = { needsRestart: needsRestart() };
      saved = [];
      return published;
    },
  };
}

/**
 * esbuild prints the errors of a bundle, but not those of one file.
 * @type {(error: Error) => never}
 */
function printAndThrow(error) {
  process.stderr.write(`${error.message}\n`);
  throw error;
}
