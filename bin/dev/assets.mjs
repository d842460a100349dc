// The browser's files for development: those of the product, each bundled again only when one of its inputs changed,
// and a script that reloads the page.
import { randomUUID } from 'node:crypto';
import { statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { commonOptions, sourceLocations } from '../bundle.mjs';
import { cachedBuild } from '../cached-build.mjs';

/** @typedef {import('../../src/kit/http/build-assets.ts').BuiltAssets} BuiltAssets */

/** An asset like any other, so that the product needs no route for it. */
const startIdPath = '/assets/start.txt';

/** @type {(root: string, outdir: string) => () => Promise<BuiltAssets>} */
export function createAssetBuilder(root, outdir) {
  /** @type {{ isCurrent: () => boolean, module: typeof import('../../src/kit/http/build-assets.ts') } | null} */
  let builder = null;
  return async () => {
    if (!builder?.isCurrent()) {
      const began = Date.now();
      const { outputFiles, metafile } = await build({
        ...commonOptions(root, outdir),
        entryPoints: ['src/kit/http/build-assets.ts'],
        packages: 'external',
        write: false,
        metafile: true,
        plugins: [sourceLocations(root, outdir, ['.ts'])],
      });
      // Node never reads a module twice from one address.
      const file = join(outdir, `build-assets-${randomUUID()}.js`);
      writeFileSync(file, outputFiles[0].contents);
      builder = {
        isCurrent: followInputs(root, metafile, began),
        module: await import(pathToFileURL(file).href),
      };
    }
    return builder.module.buildAssets(pathToFileURL(join(root, 'src/app/client.ts')), (options) =>
      cachedBuild({ ...options, minify: false, logLevel: 'error' }),
    );
  };
}

/**
 * Answers a function that tells whether a build's inputs are as they were.
 * @type {(folder: string, metafile: import('esbuild').Metafile, began: number) => () => boolean}
 */
function followInputs(folder, metafile, began) {
  const inputs = Object.keys(metafile.inputs).map((input) => resolve(folder, input));
  // The time of the last change of any kind: a file that is put back may keep an old modification time.
  return () => inputs.every((path) => (statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? began) < began);
}

/**
 * The assets of one start. Their script asks the server for its start's identifier, and reloads the page when it is another.
 * @type {(assets: BuiltAssets) => BuiltAssets}
 */
export function withReload(assets) {
  const id = randomUUID();
  const script = new Map(assets.files).get(assets.scriptHref);
  const scriptHref = `/assets/totem-${id}.js`;
  const body = `(${reloadOnRestart})(${JSON.stringify(startIdPath)}, ${JSON.stringify(id)});\n${script.body}`;
  return {
    ...assets,
    scriptHref,
    files: [
      ...assets.files.filter(([address]) => address !== assets.scriptHref),
      [scriptHref, { ...script, body }],
      [startIdPath, { body: id, type: 'text/plain; charset=utf-8' }],
    ],
  };
}

/**
 * Runs in the browser, before the product's script, which may throw. A hidden tab waits until it is shown.
 * @type {(path: string, id: string) => Promise<void>}
 */
async function reloadOnRestart(path, id) {
  for (;;) {
    await new Promise((done) => setTimeout(done, 200));
    if (document.hidden) continue;
    const current = await fetch(path, { cache: 'no-store' })
      .then((response) => (response.status < 500 ? response.text() : id))
      .catch(() => id);
    if (current !== id) return location.reload();
  }
}
