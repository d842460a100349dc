// Bundles the server for `npm run dev`.
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { context } from 'esbuild';
import { scriptOptions } from '../build-scripts.mjs';

/**
 * @typedef {object} Build
 * @property {Set<string>} sources The full paths of the files that it holds.
 * @property {string[]} packages Those that it imports as it starts.
 */

/** Takes the place of `src/kit/http/assets.ts`. A browser must ask again for the files whose address never changes. */
const assetsModule = `
  import { answerAsset as answer } from './src/kit/http/assets.ts';
  import { buildAssets } from './src/kit/http/build-assets.ts';
  import { followedAssets, readableBuild } from './bin/dev/assets.mjs';
  export const gatherAssets = (entry) => followedAssets(() => buildAssets(entry, readableBuild));
  export function answerAsset(assets, path, request) {
    const response = answer(assets, path, request);
    if (!/-[0-9a-f]{8}/.test(path)) response.headers.set('cache-control', 'no-store');
    return response;
  }`;

/**
 * Answers a function that writes `start.js` in `folder`. It answers null when the build fails; esbuild prints the errors.
 * @type {(root: string, folder: string) => Promise<() => Promise<Build | null>>}
 */
export async function programBuilder(root, folder) {
  const options = scriptOptions(folder, { start: 'src/start.ts' });
  /** @type {import('esbuild').Plugin} */
  const development = {
    name: 'development',
    setup: ({ onResolve, onLoad }) => {
      onResolve({ filter: /kit\/http\/assets\.ts$/, namespace: 'file' }, () => ({
        path: 'assets',
        namespace: 'dev',
      }));
      onLoad({ filter: /./, namespace: 'dev' }, () => ({ contents: assetsModule, resolveDir: root }));
    },
  };
  const plugins = [development, ...options.plugins];
  const { rebuild } = await context({ ...options, sourcemap: false, metafile: true, plugins });
  return () =>
    rebuild().then(
      ({ metafile }) => describe(root, metafile),
      () => null,
    );
}

/** @type {(root: string, metafile: import('esbuild').Metafile) => Build} */
function describe(root, { inputs, outputs }) {
  const { imports } = Object.values(outputs).find((one) => one.entryPoint === 'src/start.ts');
  const paths = imports.filter((one) => one.kind === 'import-statement').map((one) => one.path);
  return {
    sources: new Set(Object.keys(inputs).map((path) => join(root, path))),
    packages: [...new Set(paths)].filter((path) => !isBuiltin(path) && !path.startsWith('file:')),
  };
}
