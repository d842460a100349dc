// The browser's files for development: those of the product, each bundled again only when one of its inputs changed,
// and a script that reloads the page.
import { randomUUID } from 'node:crypto';
import { cachedBuild } from '../cached-build.mjs';

/** @typedef {import('../../src/kit/http/build-assets.ts').BuiltAssets} BuiltAssets */

/** An asset like any other, so that the product needs no route for it. */
const startIdPath = '/assets/start.txt';

/** @type {typeof cachedBuild} */
export function readableBuild(options) {
  return cachedBuild({ ...options, minify: false, logLevel: 'error' });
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
