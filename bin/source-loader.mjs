// Imports the TypeScript sources file by file, for the tests and `npm run dev`. Bundling them takes seconds after any change,
// and Node's own loader can neither read JSX nor load a file again.
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getHeapStatistics } from 'node:v8';
import vm from 'node:vm';
import { entryPoints } from './bundle.mjs';
import { compileSource, versionOf } from './compile-source.mjs';

/** What Node needs to run this file. */
export const loaderOptions = ['--experimental-vm-modules', '--disable-warning=ExperimentalWarning'];

const root = fileURLToPath(new URL('../', import.meta.url));

/**
 * @typedef {object} Loaded
 * @property {Promise<vm.Module>} module
 * @property {Set<string>} importers
 * @property {string} [version] Of a source. Node loads the other modules, once.
 */

/**
 * By a source's path, or by what Node imports.
 * @type {Map<string, Loaded>}
 */
const loaded = new Map();
/** @type {WeakMap<vm.Module, string>} */
const paths = new WeakMap();
/** @type {Map<string, string>} */
const subpathImports = new Map();
/** Modules are linked one graph at a time: two graphs may share a module. */
let linking = Promise.resolve();
let workersFolder = '';

/**
 * Names the folder where the files that Totem starts as a thread or a process are built.
 * @type {(folder: string) => void}
 */
export function useWorkersIn(folder) {
  workersFolder = folder;
}

/**
 * Gives these exports to whatever imports the source.
 * @type {(path: string, exports: Record<string, unknown>) => void}
 */
export function replaceSource(path, exports) {
  const key = resolve(root, path);
  loaded.set(key, { importers: new Set(), ...loaded.get(key), module: moduleWith(exports) });
}

/** @type {(path: string) => Promise<Record<string, unknown>>} */
export async function importSource(path) {
  return (await evaluated(keyOfFile(resolve(root, path)))).namespace;
}

/**
 * Forgets the sources that changed, `others`, and all that import them: the next import runs them again. False if a new process
 * is needed instead: `kept` is among them, or the older versions of modules, which Node never frees, take too much memory.
 * @type {(sources: { kept: string, others?: readonly string[] }) => boolean}
 */
export function forgetChanged({ kept, others = [] }) {
  const changed = [...loaded].filter(([path, { version }]) => version && version !== versionOf(path));
  const forgotten = forget([...changed.map(([path]) => path), ...others.map((path) => resolve(root, path))]);
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return !forgotten.has(resolve(root, kept)) && used < limit / 3;
}

/** @type {(keys: Iterable<string>) => Set<string>} */
function forget(keys) {
  const forgotten = new Set(keys);
  for (const key of forgotten) {
    for (const importer of loaded.get(key)?.importers ?? []) forgotten.add(importer);
    loaded.delete(key);
  }
  return forgotten;
}

/** @type {(key: string, importer?: string) => Promise<vm.Module>} */
async function evaluated(key, importer) {
  const module = await linked(key);
  if (importer) loaded.get(key)?.importers.add(importer);
  await module.evaluate();
  return module;
}

/** @type {(key: string) => Promise<vm.Module>} */
function linked(key) {
  const done = linking.then(() => link(key));
  linking = done.catch(() => {});
  return done;
}

/** @type {(key: string) => Promise<vm.Module>} */
async function link(key) {
  /** @type {string[]} */
  const added = [];
  let hasFailed = false;
  /** @type {(key: string, importer?: string) => Promise<vm.Module>} */
  const moduleOf = (wanted, importer) => {
    if (hasFailed) throw new Error(`${key} could not be loaded.`);
    if (!loaded.has(wanted)) {
      loaded.set(wanted, load(wanted, importer));
      added.push(wanted);
    }
    const { module, importers } = loaded.get(wanted);
    if (importer) importers.add(importer);
    return module;
  };
  try {
    const module = await moduleOf(key);
    if (module.status === 'unlinked')
      await module.link((specifier, from) => moduleOf(keyOf(specifier, paths.get(from)), paths.get(from)));
    return module;
  } catch (error) {
    // A module that is half linked cannot be used again.
    hasFailed = true;
    forget(added);
    throw error;
  }
}

/** @type {(specifier: string, importer: string) => string} */
function keyOf(specifier, importer) {
  if (specifier.startsWith('#')) {
    if (!subpathImports.has(specifier)) subpathImports.set(specifier, join(root, 'src', specifier.slice(1)));
    return subpathImports.get(specifier);
  }
  return /^(\.|\/|\w:)/.test(specifier) ? keyOfFile(resolve(dirname(importer), specifier)) : specifier;
}

/** @type {(path: string) => string} */
function keyOfFile(path) {
  return isSource(path) ? path : pathToFileURL(path).href;
}

/** @type {(key: string) => boolean} */
function isSource(key) {
  return /^([\\/]|\w:).*\.(tsx?|json)$/.test(key);
}

/** @type {(key: string, importer?: string) => Loaded} */
function load(key, importer) {
  if (!isSource(key)) return { module: import(key).then(moduleWith), importers: new Set() };
  const version = versionOf(key);
  if (!version) throw new Error(`Cannot find ${key}${importer ? `, imported by ${importer}` : ''}.`);
  return { module: sourceModule(key, version), importers: new Set(), version };
}

/** @type {(exports: Record<string, unknown>) => Promise<vm.Module>} */
async function moduleWith(exports) {
  const module = new vm.SyntheticModule(Object.keys(exports), () => {
    for (const [name, value] of Object.entries(exports)) module.setExport(name, value);
  });
  if (module.status === 'unlinked') await module.link(() => {});
  await module.evaluate();
  return module;
}

/** @type {(path: string, version: string) => Promise<vm.Module>} */
async function sourceModule(path, version) {
  const { code, file } = await compileSource(path, version);
  const module = new vm.SourceTextModule(withBuiltWorkers(code, path), {
    identifier: pathToFileURL(file).href,
    initializeImportMeta: (meta) =>
      Object.assign(meta, {
        url: pathToFileURL(path).href,
        filename: path,
        dirname: dirname(path),
        resolve: import.meta.resolve,
      }),
    importModuleDynamically: (specifier) => evaluated(keyOf(specifier, path), path),
  });
  paths.set(module, path);
  return module;
}

/** @type {(code: string, path: string) => string} */
function withBuiltWorkers(code, path) {
  return code.replace(/new URL\("([^"]+\.ts)", import\.meta\.url\)/g, (use, named) => {
    if (!entryPoints.some((entry) => join(root, entry) === join(dirname(path), named))) return use;
    const built = pathToFileURL(join(workersFolder, `${basename(named, '.ts')}.js`));
    return `new URL(${JSON.stringify(built.href)})`;
  });
}
