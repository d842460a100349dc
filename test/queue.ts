// Orders the test files that `.ci/run` starts until its deadline: those of the features that changed, then the others.
// The commit's hash orders each group, so successive commits run different ones.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import type { Changes } from './changes.ts';
import { root } from './kinds.ts';

/** Stands for every feature of `src`: the file reads the list of routes. */
const everyFeature = 'src/*';

export function inQueueOrder<Item extends { readonly file: string }>(
  items: readonly Item[],
  { commit, files }: Changes,
  featuresOf: (file: string) => readonly string[] = testedFeatures,
): Item[] {
  const changed = [...new Set(files.filter((path) => !path.endsWith('.md')).map(featureOf))];
  const rankOf = (file: string): number => {
    const own = featuresOf(file);
    const index = changed.findIndex(
      (one) => own.includes(one) || (own.includes(everyFeature) && one.startsWith('src/')),
    );
    return index < 0 ? changed.length : index;
  };
  const lotOf = (file: string): number =>
    createHash('sha1').update(`${commit} ${file}`).digest().readUInt32BE();
  return items
    .map((item) => ({ item, rank: rankOf(item.file), lot: lotOf(item.file) }))
    .sort((a, b) => a.rank - b.rank || a.lot - b.lot)
    .map(({ item }) => item);
}

/** A feature is a folder of `src`. Any other file is its own. */
function featureOf(path: string): string {
  return path.startsWith('src/') ? dirname(path) : path;
}

/**
 * A story tests its own feature. Another test file tests itself, its helpers in the same folder, and the features that these
 * import; the command tests also stand for the command line.
 */
export function testedFeatures(file: string): string[] {
  if (file.startsWith('src/')) return [featureOf(file)];
  const importsOf = (path: string, start: string): string[] =>
    [...readFileSync(join(root, path), 'utf8').matchAll(/from '([^']+)'/g)]
      .map(([, specifier = '']) => specifier)
      .filter((specifier) => specifier.startsWith(start));
  const helpers = importsOf(file, './').map((specifier) => posix.join(dirname(file), specifier));
  const own = [file, ...helpers.filter((path) => existsSync(join(root, path)))];
  const imported = own.flatMap((path) => importsOf(path, '#'));
  return [
    ...own,
    ...imported.map((one) => (one === '#app/routes.ts' ? everyFeature : featureOf(`src/${one.slice(1)}`))),
    ...(file.startsWith('test/commands/') ? ['src/cli', 'src/cli/commands'] : []),
  ];
}

/**
 * Gathers the items that have the same `sharedBy` into groups of about `seconds`, each for one process. Where that is false, an item
 * stays alone. A group takes the place of its first item.
 */
export function gathered<Item>(
  items: readonly Item[],
  sharedBy: (item: Item) => unknown,
  secondsOf: (item: Item) => number,
  seconds: number,
): Item[][] {
  const groups: Item[][] = [];
  const latest = new Map<unknown, Item[]>();
  for (const item of items) {
    const key = sharedBy(item);
    const open = latest.get(key);
    if (key && open && open.reduce((sum, one) => sum + secondsOf(one), 0) < seconds) open.push(item);
    else {
      const group = [item];
      latest.set(key, group);
      groups.push(group);
    }
  }
  return groups;
}
