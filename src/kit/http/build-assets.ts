// A build replaces this module by its result (bin/bundle.mjs), so that a start needs no bundler.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type BuildOptions, type BuildResult, buildSync, transformSync } from 'esbuild';
import { sha256 } from '../base/ids.ts';
import { frameScriptPath, hostScriptPath } from './embeds.ts';
import { readWebFonts } from './typeface.ts';

export interface Asset {
  readonly body: string;
  readonly type: string;
  /** Set for a binary file, which is compressed already. */
  readonly encoding?: 'base64';
  /** It may then control pages outside `/assets/`. */
  readonly isServiceWorker?: true;
  /** The same body packed, once somebody who can unpack it has asked. */
  packed?: Uint8Array<ArrayBuffer>;
}

/** The addresses of the library of live maps, which only a page that shows one fetches. */
export interface MapLibrary {
  readonly script: string;
  readonly worker: string;
  readonly style: string;
}

export interface BuiltAssets {
  readonly styleHref: string;
  readonly scriptHref: string;
  /** The font file that every page uses. */
  readonly fontHref: string | undefined;
  readonly mapLibrary: MapLibrary;
  readonly files: readonly (readonly [address: string, asset: Asset])[];
}

const script = 'text/javascript; charset=utf-8';
const sheet = 'text/css; charset=utf-8';

type Build = (options: BuildOptions) => BuildResult;

/** Gathers the style sheets and bundles the small client behaviours. `npm run dev` gives a `build` that keeps its results. */
export function buildAssets(clientEntry: URL, build: Build = buildSync): BuiltAssets {
  const bundle = bundleWith.bind(null, build);
  const styles = new URL('../styles/', import.meta.url);
  const order = JSON.parse(readFileSync(new URL('order.json', styles), 'utf8')) as string[];
  const css = order.map((name) => readFileSync(new URL(name, styles), 'utf8')).join('\n');
  const fonts = readWebFonts();
  const style = transformSync(css + fonts.map((font) => font.css).join(''), {
    loader: 'css',
    minify: true,
  }).code;
  const worker = bundle(new URL('../live/stream-worker.ts', import.meta.url), {});
  const workerHref = `/assets/live-${sha256(worker).slice(0, 12)}.js`;
  const reloadWorker = bundle(new URL('../live/reload-worker.ts', import.meta.url), {});
  const reloadHref = `/assets/reload-${sha256(reloadWorker).slice(0, 12)}.js`;
  const docxWorker = bundle(new URL('../word/worker.ts', import.meta.url), {}, 'iife');
  const docxHref = `/assets/docx-${sha256(docxWorker).slice(0, 12)}.js`;
  const editor = bundle(new URL('../editor/editor.island.ts', import.meta.url), {
    DOCX_WORKER_HREF: JSON.stringify(docxHref),
  });
  const editorHref = `/assets/editor-${sha256(editor).slice(0, 12)}.js`;
  const grid = bundle(new URL('../../register/team-table/table/grid.island.ts', import.meta.url), {});
  const gridHref = `/assets/grid-${sha256(grid).slice(0, 12)}.js`;
  const code = bundle(clientEntry, {
    GRID_HREF: JSON.stringify(gridHref),
    MARKDOWN_EDITOR_HREF: JSON.stringify(editorHref),
    STREAM_WORKER_HREF: JSON.stringify(workerHref),
    RELOAD_WORKER_HREF: JSON.stringify(reloadHref),
  });
  const styleHref = `/assets/totem-${sha256(style).slice(0, 12)}.css`;
  const scriptHref = `/assets/totem-${sha256(code).slice(0, 12)}.js`;
  const map = readMapLibrary();
  return {
    styleHref,
    scriptHref,
    fontHref: fonts.find((font) => font.isMain)?.href,
    mapLibrary: map.addresses,
    files: [
      ...map.files,
      ...fonts.map(
        ({ href, base64 }) => [href, { body: base64, type: 'font/woff2', encoding: 'base64' }] as const,
      ),
      [styleHref, { body: style, type: sheet }],
      [scriptHref, { body: code, type: script }],
      [
        frameScriptPath,
        { body: bundle(new URL('../ui/embed-frame.island.ts', import.meta.url), {}), type: script },
      ],
      [
        hostScriptPath,
        { body: bundle(new URL('../ui/embed-host.island.ts', import.meta.url), {}, 'iife'), type: script },
      ],
      [editorHref, { body: editor, type: script }],
      [docxHref, { body: docxWorker, type: script }],
      [gridHref, { body: grid, type: script }],
      [workerHref, { body: worker, type: script }],
      [reloadHref, { body: reloadWorker, type: script, isServiceWorker: true }],
      [
        '/assets/mark.svg',
        { body: readFileSync(new URL('mark.svg', styles), 'utf8'), type: 'image/svg+xml' },
      ],
    ],
  };
}

function bundleWith(
  build: Build,
  entry: URL,
  define: Record<string, string>,
  format: 'esm' | 'iife' = 'esm',
): string {
  const { outputFiles } = build({
    entryPoints: [fileURLToPath(entry)],
    bundle: true,
    minify: true,
    format,
    target: 'es2022',
    write: false,
    external: ['/assets/*'],
    define,
  });
  return outputFiles?.[0]?.text ?? '';
}

/** MapLibre as its authors built it: served from here, so that no map calls anybody else. */
function readMapLibrary(): { addresses: MapLibrary; files: [string, Asset][] } {
  const from = (name: string) =>
    readFileSync(new URL(import.meta.resolve(`maplibre-gl/dist/${name}`)), 'utf8');
  const named = (name: string, end: string, body: string) =>
    `/assets/${name}-${sha256(body).slice(0, 12)}.${end}`;
  const [code, worker, style] = [
    from('maplibre-gl.mjs'),
    from('maplibre-gl-worker.mjs'),
    from('maplibre-gl.css'),
  ];
  const addresses = {
    script: named('map', 'js', code),
    worker: named('map-worker', 'js', worker),
    style: named('map', 'css', style),
  };
  return {
    addresses,
    files: [
      [addresses.script, { body: code, type: script }],
      [addresses.worker, { body: worker, type: script }],
      [addresses.style, { body: style, type: sheet }],
    ],
  };
}
