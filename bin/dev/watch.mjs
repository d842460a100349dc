// Tells which files changed. System events only trigger a comparison of the folders: editors save in many ways, and
// Node's recursive watch on Linux can lose a file that was replaced by a rename.
import { readdirSync, watch } from 'node:fs';
import { join } from 'node:path';
import { versionOf } from '../compile-source.mjs';

/** Saves closer together than this count as one. */
const quietMs = 100;
/** Hidden files, editors' own files, and the READMEs of the modules. */
const ignored = /^[.#]|(~|\.(swp|tmp))$|^README\.md$/;
const testFile = /\.test\.tsx?$/;

/**
 * @typedef {object} Watcher
 * @property {() => Promise<string[]>} nextChanges The paths added, changed or removed, once saves have stopped.
 * @property {() => boolean} hasChanges Whether something may have changed since then.
 * @property {() => void} requireUpdate Makes `nextChanges` answer even if nothing changed after all.
 */

/** @type {(root: string, folders: string[], options?: { withTests?: boolean }) => Watcher} */
export function watchFolders(root, folders, { withTests = false } = {}) {
  /** @type {(name: string) => boolean} */
  const isWatched = (name) => !ignored.test(name) && (withTests || !testFile.test(name));
  /** @type {import('node:fs').FSWatcher[]} */
  let watchers = [];
  /** @type {number | null} */
  let lastEventAt = null;
  let isRequired = false;
  let wake = () => {};

  /** @type {(event: string, name: string | null) => void} */
  const notice = (_event, name) => {
    if (!isWatched(name ?? '')) return;
    lastEventAt = performance.now();
    wake();
  };
  /** Watches every folder anew, since some may be new or replaced, and answers each file's version. */
  const scan = () => {
    const before = watchers;
    watchers = [];
    /** @type {Map<string, string>} */
    const versions = new Map();
    for (const folder of folders)
      visit(root, folder, versions, (path) => watchers.push(watch(path, notice).on('error', () => {})));
    for (const watcher of before) watcher.close();
    return versions;
  };
  const untilQuiet = async () => {
    while (lastEventAt === null || performance.now() - lastEventAt < quietMs) {
      await new Promise((resolve) => {
        wake = () => resolve(null);
        if (lastEventAt !== null) setTimeout(resolve, Math.max(1, lastEventAt + quietMs - performance.now()));
      });
    }
    lastEventAt = null;
  };

  let known = scan();
  return {
    hasChanges: () => lastEventAt !== null,
    requireUpdate: () => {
      isRequired = true;
    },
    nextChanges: async () => {
      for (;;) {
        await untilQuiet();
        const before = known;
        known = scan();
        const paths = new Set([...before.keys(), ...known.keys()]);
        const changed = [...paths].filter((path) => isWatched(path) && before.get(path) !== known.get(path));
        if (changed.length === 0 && !isRequired) continue;
        isRequired = false;
        return changed;
      }
    },
  };
}

/** @type {(root: string, folder: string, versions: Map<string, string>, onFolder: (path: string) => void) => void} */
function visit(root, folder, versions, onFolder) {
  try {
    onFolder(join(root, folder));
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      if (ignored.test(entry.name)) continue;
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) visit(root, path, versions, onFolder);
      else versions.set(path, versionOf(join(root, path)));
    }
  } catch (error) {
    // A folder may be removed while it is read.
    if (error.code !== 'ENOENT') throw error;
  }
}
