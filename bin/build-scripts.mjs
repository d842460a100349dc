// Bundles tests, benchmarks and other scripts, since Node cannot read JSX. Packages stay in node_modules.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build, stop } from 'esbuild';
import { commonOptions, entryPoints, sourceLocations } from './bundle.mjs';

const root = fileURLToPath(new URL('../', import.meta.url));
const builds = join(root, '.cache/scripts');

/**
 * A new folder for a build. It is removed when this process ends, or by a later one if this one is killed.
 * @returns {string}
 */
export function buildFolder() {
  mkdirSync(builds, { recursive: true });
  if (!process.listeners('exit').includes(removeOwnBuilds)) {
    removeBuilds((pid) => !isRunning(pid));
    process.on('exit', removeOwnBuilds);
  }
  return mkdtempSync(join(builds, `${process.pid}-`));
}

/**
 * The options that write each script as `NAME.js` in `folder`, with its source map, beside the files that Totem starts as a thread or a process.
 * @type {(folder: string, scripts: Record<string, string>) => import('esbuild').BuildOptions}
 */
export function scriptOptions(folder, scripts) {
  return {
    ...commonOptions(root, folder),
    entryPoints: [
      ...Object.entries(scripts).map(([out, path]) => ({ in: path, out })),
      ...entryPoints.slice(1),
    ],
    packages: 'external',
    tsconfigRaw: {
      compilerOptions: { jsx: 'react-jsx', jsxImportSource: 'preact', verbatimModuleSyntax: true },
    },
    sourcemap: true,
    sourcesContent: false,
    plugins: [plainModules, sourceLocations(root, folder, scriptsWithLocation())],
  };
}

/**
 * The files share their common code, and so its state when one process runs several.
 * @type {(folder: string, files: Record<string, string>) => Promise<void>}
 */
export async function buildTests(folder, files) {
  await build({ ...scriptOptions(folder, files), splitting: true });
  await stop();
}

/**
 * The path of one script's build.
 * @type {(path: string) => Promise<string>}
 */
export async function buildScript(path) {
  const folder = buildFolder();
  await build(scriptOptions(folder, { script: path }));
  return join(folder, 'script.js');
}

/**
 * The files of bin/ run as they are, from their own place.
 * @type {import('esbuild').Plugin}
 */
const plainModules = {
  name: 'plain-modules',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\..*\/bin\/.*\.mjs$/ }, ({ path, resolveDir }) => ({
      path: pathToFileURL(resolve(resolveDir, path)).href,
      external: true,
    })),
};

/** @type {string[] | undefined} */
let withLocation;

/** @returns {string[]} */
function scriptsWithLocation() {
  withLocation ??= ['src', 'test', 'bench']
    .flatMap(typeScriptFiles)
    .filter((path) => readFileSync(join(root, path)).includes('import.meta'));
  return withLocation;
}

/** @type {(folder: string) => string[]} */
function typeScriptFiles(folder) {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { recursive: true })
    .filter((path) => /\.tsx?$/.test(path))
    .map((path) => join(folder, path));
}

/** @returns {void} */
function removeOwnBuilds() {
  removeBuilds((pid) => pid === process.pid);
}

/** @type {(isUnused: (pid: number) => boolean) => void} */
function removeBuilds(isUnused) {
  for (const name of existsSync(builds) ? readdirSync(builds) : [])
    if (isUnused(Number.parseInt(name, 10))) rmSync(join(builds, name), { recursive: true, force: true });
}

/** @type {(pid: number) => boolean} */
function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}
