// Tells `npm run dev` which files were saved. esbuild's own watch polls, and can take two seconds to notice.
import { readdirSync, statSync, watch } from 'node:fs';
import { join } from 'node:path';

/** The program reads many of their files without importing them: style sheets, islands, layouts and data. */
const watchedFolders = ['src', 'migrations', 'templates', 'example', 'docs/guides'];
/** Hidden files, editors' own files, tests, and the READMEs of the modules. */
const ignored = /^[.#]|(~|\.(swp|tmp|test\.ts))$|^(README\.md|4913)$/;
/** Saves closer together than this count as one. */
const quietMs = 50;

/**
 * Calls `onSaved` at once with no path, then with the full paths saved since its last call, once that call has ended.
 * @type {(root: string, onSaved: (paths: string[]) => Promise<void>) => void}
 */
export function watchSources(root, onSaved) {
  const saved = new Set();
  /** @type {Map<string, import('node:fs').FSWatcher>} */
  const watchers = new Map();
  let lastCall = onSaved([]);
  let timer;
  const report = () => {
    const paths = [...saved];
    saved.clear();
    return paths.length > 0 ? onSaved(paths) : undefined;
  };
  /** @param {string} path */
  const onChange = (path) => {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) watchFolder(path);
    saved.add(path);
    clearTimeout(timer);
    timer = setTimeout(() => {
      lastCall = lastCall.then(report);
    }, quietMs);
  };
  /**
   * Folders are watched, not files, since many editors save by replacing the file.
   * @param {string} folder
   */
  const watchFolder = (folder) => {
    watchers.get(folder)?.close();
    try {
      const watcher = watch(
        folder,
        (_event, name) => name && !ignored.test(name) && onChange(join(folder, name)),
      );
      watchers.set(folder, watcher.on('error', watcher.close));
      for (const entry of readdirSync(folder, { withFileTypes: true }))
        if (entry.isDirectory()) watchFolder(join(folder, entry.name));
    } catch (error) {
      // A change of branch may have removed it again.
      if (error.code !== 'ENOENT') throw error;
    }
  };
  for (const folder of watchedFolders) watchFolder(join(root, folder));
}
