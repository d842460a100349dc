// Bundles the program for `npm run dev`, and again at each save, with esbuild's watch.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { context } from 'esbuild';
import { scriptOptions } from '../build-scripts.mjs';

/** The program reads many of their files without importing them: style sheets, islands, layouts and data. */
const watchedFolders = ['src', 'migrations', 'templates', 'example', 'docs/guides'];
/** Hidden files, editors' own files, tests, and the READMEs of the modules. */
const ignored = /^[.#]|(~|\.(swp|tmp|test\.ts))$|^README\.md$/;
/** Saves closer together than this count as one. */
const quietMs = 100;

/**
 * Writes `start.js` in `folder`. `onBuilt` is told whether each build succeeded; esbuild prints the errors.
 * @type {(root: string, folder: string, onBuilt: (hasSucceeded: boolean) => Promise<void>) => Promise<void>}
 */
export async function watchProgram(root, folder, onBuilt) {
  const options = scriptOptions(folder, { start: 'src/start.ts' });
  /** @type {import('esbuild').Plugin} */
  const development = {
    name: 'development',
    setup: ({ onResolve, onLoad, onEnd }) => {
      onResolve({ filter: /build-assets\.ts$/, namespace: 'file' }, () => ({
        path: 'assets',
        namespace: 'dev',
      }));
      onLoad({ filter: /./, namespace: 'dev' }, () => ({
        contents: `import { buildAssets as build } from './src/kit/http/build-assets.ts';
          import { readableBuild, withReload } from './bin/dev/assets.mjs';
          export const buildAssets = (entry) => withReload(build(entry, readableBuild));`,
        resolveDir: root,
        ...pathsToWatch(root),
      }));
      onEnd(({ errors }) => onBuilt(errors.length === 0));
    },
  };
  const build = await context({ ...options, sourcemap: false, plugins: [development, ...options.plugins] });
  await build.watch({ delay: quietMs });
}

/** @type {(root: string) => { watchFiles: string[], watchDirs: string[] }} */
function pathsToWatch(root) {
  const tops = watchedFolders.map((folder) => join(root, folder));
  const entries = tops
    .flatMap((top) => readdirSync(top, { recursive: true, withFileTypes: true }))
    .filter(({ name }) => !ignored.test(name));
  /** @type {(entry: import('node:fs').Dirent) => string} */
  const pathOf = ({ parentPath, name }) => join(parentPath, name);
  return {
    watchFiles: entries.filter((entry) => entry.isFile()).map(pathOf),
    watchDirs: [...tops, ...entries.filter((entry) => entry.isDirectory()).map(pathOf)],
  };
}
