// A checkout runs a build too. Builds are named by a hash of their sources, so a stale one is never run.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('../', import.meta.url));
const dist = join(root, 'dist');
const cache = join(root, '.builds');
const lastHashFile = join(root, 'node_modules/.cache/totem/sources-hash');
/** A server that is still running loads parts of its own build later on. */
const buildsKept = 10;

/**
 * The folder of a build of the sources as they are now, made if there is none.
 * @returns {Promise<URL>}
 */
export async function currentBuild() {
  const hash = sourcesHash();
  const folder = isBuilt(dist, hash) ? dist : join(cache, hash);
  if (!isBuilt(folder, hash)) {
    await buildInto(folder, hash);
    dropOldBuilds();
  }
  return pathToFileURL(folder + sep);
}

/**
 * Brings `dist`, which the package ships, up to date.
 * @returns {Promise<void>}
 */
export async function buildDist() {
  const hash = sourcesHash();
  if (isBuilt(dist, hash)) return;
  rmSync(dist, { recursive: true, force: true });
  await buildInto(dist, hash);
}

/**
 * Reading every source took a tenth of a start: the hash is kept until a file's size or dates change.
 * @returns {string}
 */
function sourcesHash() {
  const paths = sourcePaths();
  const dates = hashOf(paths, (path) => {
    const { size, mtimeMs, ctimeMs } = statSync(path);
    return `${size} ${mtimeMs} ${ctimeMs}`;
  });
  const last = existsSync(lastHashFile) ? readFileSync(lastHashFile, 'utf8') : '';
  if (last.endsWith(` ${dates}`)) return last.split(' ')[0];
  const hash = hashOf(paths, readFileSync);
  try {
    mkdirSync(dirname(lastHashFile), { recursive: true });
    writeFileSync(lastHashFile, `${hash} ${dates}`);
  } catch {
    // A folder that cannot be written only makes starts slower.
  }
  return hash;
}

/** @type {(paths: string[], read: (path: string) => string | Buffer) => string} */
function hashOf(paths, read) {
  const hash = createHash('sha1');
  for (const path of paths) hash.update(`\0${path}\0`).update(read(root + path));
  return hash.digest('hex');
}

/** @returns {string[]} */
function sourcePaths() {
  const paths = [];
  /** @param {string} path */
  const add = (path) => paths.push(path);
  /** @param {string} folder */
  const walk = (folder) => {
    for (const entry of readdirSync(root + folder, { withFileTypes: true })) {
      if (entry.isDirectory()) walk(`${folder}/${entry.name}`);
      else if (!/^\.|\.(test\.tsx?|md)$/.test(entry.name)) add(`${folder}/${entry.name}`);
    }
  };
  for (const folder of ['bin', 'src']) walk(folder);
  for (const file of ['package.json', 'tsconfig.json']) add(file);
  // What is installed, which may lag behind the lock file.
  for (const name of Object.keys(JSON.parse(readFileSync(`${root}package.json`, 'utf8')).dependencies)) {
    const manifest = `node_modules/${name}/package.json`;
    if (existsSync(root + manifest)) add(manifest);
  }
  if (existsSync(`${root}package-lock.json`)) add('package-lock.json');
  return paths;
}

/** @type {(folder: string, hash: string) => boolean} */
function isBuilt(folder, hash) {
  return existsSync(join(folder, `${hash}.sources`));
}

/**
 * Builds beside `folder`, then renames: of two commands started together, neither sees half a build.
 * @type {(folder: string, hash: string) => Promise<void>}
 */
async function buildInto(folder, hash) {
  const unfinished = `${folder}.${process.pid}`;
  mkdirSync(unfinished, { recursive: true });
  try {
    await (await import('./bundle.mjs')).bundle(root, unfinished);
    writeFileSync(join(unfinished, `${hash}.sources`), '');
    renameSync(unfinished, folder);
  } catch (error) {
    rmSync(unfinished, { recursive: true, force: true });
    if (!isBuilt(folder, hash)) throw error;
  }
}

/** @returns {void} */
function dropOldBuilds() {
  const builds = readdirSync(cache)
    .map((name) => join(cache, name))
    .map((path) => ({ path, made: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.made - a.made);
  for (const { path } of builds.slice(buildsKept)) rmSync(path, { recursive: true, force: true });
}
