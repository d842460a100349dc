// The browser's files for development: those of the product, each bundled again only when one of its inputs changed,
// and a script that reloads the page.
import { randomUUID } from 'node:crypto';
import { cachedBuild } from '../cached-build.mjs';

/** @typedef {import('../../src/kit/http/build-assets.ts').BuiltAssets} BuiltAssets */

/** An asset like any other, so that the product needs no route for it. */
const buildIdPath = '/assets/build.txt';
/** These addresses never change, since the pages that the server keeps in memory hold them. */
const styleHref = '/assets/totem-dev.css';
const scriptHref = '/assets/totem-dev.js';

/** @type {typeof cachedBuild} */
export function readableBuild(options) {
  return cachedBuild({ ...options, minify: false, logLevel: 'error' });
}

/**
 * Assets whose files are built again when `npm run dev` asks.
 * @type {(build: () => BuiltAssets) => import('../../src/kit/http/assets.ts').Assets}
 */
export function followedAssets(build) {
  const first = build();
  const assets = { ...first, styleHref, scriptHref, files: filesWithReload(first) };
  process.on('message', () => {
    try {
      assets.files = filesWithReload(build());
      process.stderr.write('[dev] Styles and scripts updated.\n');
    } catch (error) {
      // esbuild has printed its own errors.
      if (!error.errors) process.stderr.write(`${error.stack}\n`);
      process.stderr.write('[dev] The build failed. Waiting for the next save.\n');
    }
  });
  return assets;
}

/**
 * The script asks the server for its build's identifier, and reloads the page when it is another.
 * @type {(built: BuiltAssets) => Map<string, import('../../src/kit/http/build-assets.ts').Asset>}
 */
function filesWithReload(built) {
  const id = randomUUID();
  const files = new Map(built.files);
  const script = files.get(built.scriptHref);
  const body = `(${reloadOnChange})(${JSON.stringify(buildIdPath)}, ${JSON.stringify(id)});\n${script.body}`;
  return files
    .set(styleHref, files.get(built.styleHref))
    .set(scriptHref, { ...script, body })
    .set(buildIdPath, { body: id, type: 'text/plain; charset=utf-8' });
}

/**
 * Runs in the browser, before the product's script, which may throw. A hidden tab waits until it is shown.
 * @type {(path: string, id: string) => Promise<void>}
 */
async function reloadOnChange(path, id) {
  for (;;) {
    await new Promise((done) => setTimeout(done, 100));
    if (document.hidden) continue;
    const current = await fetch(path, { cache: 'no-store' })
      .then((response) => (response.status < 500 ? response.text() : id))
      .catch(() => id);
    if (current !== id) return location.reload();
  }
}
