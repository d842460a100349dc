// Which test files a command runs.
import { readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { embedded, filesOf, type Kind, kinds, nodeAlone, root, stories, writeLeaks } from './kinds.ts';
import { embeddedStories, isListed, longRules, quickStories, slowFiles } from './lists.ts';
import { usesProgramOrFont } from './node-alone.ts';

/** `npm test`, `npm run test:rest` or `npm run test:all`. */
export type Part = 'quick' | 'rest' | 'all';

export interface Selected {
  readonly kind: Kind;
  readonly file: string;
}

const quickKinds = ['checks', 'first-journey', 'rules', 'house'];

/**
 * `names` are kinds, or files and folders named from `cwd`; one that matches nothing is an error.
 * `npm test` runs whatever is named, and a path's stories on the embedded database.
 */
export function select(part: Part, names: readonly string[], cwd: string): Selected[] {
  const all = kinds.flatMap((kind) => filesOf(kind).map((file) => ({ kind, file })));
  const listed = all.filter(isInSuite);
  const suite = listed.filter((one) => part !== 'rest' || !(isQuick(one) || isListed(slowFiles, one.file)));
  if (names.length === 0) return part === 'quick' ? suite.filter(isQuick) : suite;
  const byPath = (part === 'quick' ? all.filter(({ kind }) => kind !== stories) : suite).filter(
    ({ kind }) => kind !== nodeAlone,
  );
  const named = names.flatMap((name) => {
    const folder = join(resolve(cwd, name), sep);
    const found = kinds.some((kind) => kind.name === name)
      ? suite.filter(({ kind }) => kind.name === name)
      : byPath.filter(({ file }) => join(root, file, sep).startsWith(folder));
    if (found.length > 0) return found;
    const known = kinds.map((kind) => kind.name).join(', ');
    throw new Error(`No test matches ${name}. Give a test file, a folder, or one of: ${known}.`);
  });
  // The write-leak tests judge the forms that all the stories sent.
  const isProbed = names.includes(stories.name) || named.some(({ kind }) => kind === writeLeaks);
  const probing = isProbed ? suite.filter(({ kind }) => kind === stories || kind === writeLeaks) : [];
  const chosen = new Set([...named, ...probing]);
  return all.filter((one) => chosen.has(one));
}

/** The test files that contain this text, in any case, as absolute paths. */
export function filesWithText(text: string): string[] {
  return [...new Set(kinds.flatMap(filesOf))]
    .map((file) => join(root, file))
    .filter((path) => readFileSync(path, 'utf8').toLowerCase().includes(text.toLowerCase()));
}

function isInSuite({ kind, file }: Selected): boolean {
  if (kind === embedded) return isListed([...quickStories, ...embeddedStories], file);
  if (kind !== nodeAlone) return true;
  return (!file.endsWith('.story.test.ts') || quickStories.includes(file)) && usesProgramOrFont(file);
}

function isQuick({ kind, file }: Selected): boolean {
  if (kind === embedded) return quickStories.includes(file);
  return quickKinds.includes(kind.name) && !isListed(longRules, file);
}
