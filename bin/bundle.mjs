// Turns src/ into JavaScript that Node runs as it is, with the browser's files already built.
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, stop } from 'esbuild';
import { placePackages, preparePlaces } from './prepare-places.mjs';

/** The command line, then the files that it starts as a thread or a process. */
export const entryPoints = [
  'src/start.ts',
  'src/kit/db/pglite-worker.ts',
  'src/kit/files/image-child.ts',
  'src/kit/pdf/pdf-press-child.ts',
  'src/kit/word/read-child.ts',
];

/** These load native code, WebAssembly or data from their own folder. */
const notBundled = [
  '@electric-sql/pglite',
  '@myriaddreamin/typst-ts-node-compiler',
  'libxml2-wasm',
  'pglite-18',
  'sharp',
];
const external = [...notBundled, 'esbuild', 'pg-native'];

/** What a build needs in node_modules to run: those, and the packages whose data files it reads. */
export const runtimePackages = [...notBundled, '@etalab/decoupage-administratif', 'source-sans'];

/**
 * What the package's build and that of `npm run dev` have in common.
 * @type {(root: string, outdir: string) => import('esbuild').BuildOptions}
 */
export function commonOptions(root, outdir) {
  return {
    absWorkingDir: root,
    outdir,
    entryNames: '[name]',
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    logLevel: 'error',
    // CommonJS dependencies call `require` for Node's own modules.
    banner: {
      js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
    },
  };
}

/** @type {(root: string, outdir: string) => Promise<void>} */
export async function bundle(root, outdir) {
  const options = { ...commonOptions(root, outdir), external };
  const locations = sourceLocations(root, outdir, filesWithLocation(root));

  await build({ ...options, entryPoints: ['src/kit/http/build-assets.ts'], plugins: [locations] });
  const builder = join(outdir, 'build-assets.js');
  const { buildAssets } = await import(pathToFileURL(builder).href);
  writeFileSync(
    join(outdir, 'assets.json'),
    JSON.stringify(buildAssets(pathToFileURL(join(root, 'src/app/client.ts')))),
  );
  rmSync(builder);

  const { metafile } = await build({
    ...options,
    entryPoints,
    splitting: true,
    // Less to parse at each start. Names stay, for stack traces.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 200,
    metafile: true,
    plugins: [prebuiltAssets, ownPlaces, locations],
  });
  // Its process holds over 1 GB, and would live as long as the server that was just built.
  await stop();
  for (const name of readdirSync(outdir))
    writeFileSync(join(outdir, name), inLatin1(readFileSync(join(outdir, name), 'utf8')));
  copyFileSync(await preparePlaces(), join(outdir, 'places.jsonl'));
  // The typeface is copied into assets.json.
  const data = [...placePackages, '@fontsource-variable/source-sans-3'];
  const copied = [...Object.keys(metafile.inputs), ...data.map((name) => `node_modules/${name}`)];
  writeFileSync(join(outdir, 'THIRD-PARTY-LICENSES.txt'), licences(root, copied));
}

/**
 * V8 keeps a script's whole text, at two bytes a character if a single one needs them. esbuild escapes all such characters, but
 * for those of regular expressions and tagged templates. `String.raw` must therefore serve for patterns only.
 * @type {(code: string) => string}
 */
function inLatin1(code) {
  return code.replace(
    /(?<!\\)[\u0100-\uffff]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/**
 * The sources that use `import.meta`.
 * @type {(root: string) => string[]}
 */
function filesWithLocation(root) {
  return sourcePaths(root).filter(
    (path) => /(?<!\.test)\.tsx?$/.test(path) && readFileSync(join(root, path)).includes('import.meta'),
  );
}

/** @type {(root: string, folder?: string) => string[]} */
function sourcePaths(root, folder = 'src') {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .flatMap((entry) =>
      entry.isDirectory() ? sourcePaths(root, `${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );
}

/**
 * Keeps `import.meta.url` meaning the source file's place, from which it finds migrations, data and layouts.
 * The address of an entry point becomes that of its built file.
 * Only `files` go through this plugin: esbuild reads the others much faster by itself.
 * @type {(root: string, outdir: string, files: string[]) => import('esbuild').Plugin}
 */
export function sourceLocations(root, outdir, files) {
  const endings = files.map((file) => file.replace(/[^\w-]/g, '.'));
  const filter = new RegExp(`(${endings.join('|')})$`);
  /** @param {string} path */
  const urlOf = (path) =>
    `new URL(${JSON.stringify(relative(outdir, path).replaceAll(sep, '/'))}, import.meta.url)`;
  const uses = /new URL\('([^']+\.ts)', import\.meta\.url\)|import\.meta\.(url|dirname|filename)/g;
  return {
    name: 'source-locations',
    setup: ({ onLoad }) =>
      onLoad({ filter }, ({ path }) => ({
        loader: 'default',
        contents: readFileSync(path, 'utf8').replace(uses, (_, named, property) => {
          if (property === 'url') return `${urlOf(path)}.href`;
          if (property)
            return `require('node:url').fileURLToPath(${urlOf(property === 'dirname' ? dirname(path) : path)})`;
          const file = join(dirname(path), named);
          const entry = entryPoints.find((one) => join(root, one) === file);
          return urlOf(entry ? join(outdir, entry.replace(/^.*\/(.*)\.ts$/, '$1.js')) : file);
        }),
      })),
  };
}

/** @type {import('esbuild').Plugin} */
const prebuiltAssets = {
  name: 'prebuilt-assets',
  setup: ({ onLoad }) =>
    onLoad({ filter: /[\\/]build-assets\.ts$/ }, () => ({
      contents: `import { readFileSync } from 'node:fs';
        export const buildAssets = () => JSON.parse(readFileSync(new URL('assets.json', import.meta.url), 'utf8'));`,
    })),
};

/** @type {import('esbuild').Plugin} */
const ownPlaces = {
  name: 'own-places',
  setup: ({ onLoad }) =>
    onLoad({ filter: /[\\/]places-file\.ts$/ }, () => ({
      contents: "export const placesFile = new URL('places.jsonl', import.meta.url);",
    })),
};

/**
 * The licence texts of the packages whose code is copied into the build.
 * @type {(root: string, inputs: string[]) => string}
 */
function licences(root, inputs) {
  const folders = new Set(
    inputs.flatMap((input) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(input)?.[0] ?? []),
  );
  return [...folders]
    .sort()
    .map((folder) => {
      /** @param {string} file */
      const read = (file) => readFileSync(join(root, folder, file), 'utf8');
      const { name, version, license } = JSON.parse(read('package.json'));
      const texts = readdirSync(join(root, folder))
        .filter((file) => /^(licen[sc]e|notice)/i.test(file))
        .map(read);
      return [`== ${name} ${version} (${license ?? 'see below'}) ==`, ...texts].join('\n\n');
    })
    .join('\n\n');
}
