// The kinds of tests, and which of their files the arguments of `npm test` select.
import { readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { chosenStoryFiles } from './chosen-stories.ts';
import { usesProgramOrFont } from './node-alone.ts';

export interface Kind {
  readonly name: string;
  readonly files: readonly string[];
  /** What the counts call it, where two runs have one name. */
  readonly label?: string;
  /** Without a PostgreSQL server, `required` files are skipped; `optional` ones skip their own tests. */
  readonly server?: 'required' | 'optional';
  /** Each file in its own process: they start the program, or stop it. */
  readonly apart?: boolean;
  /** Its files start the program with the example: on copies of a data folder made once, first start and all. */
  readonly prepared?: boolean;
  /** With a server, that first start is on it, and they get copies of its database: pages then take less processor time. */
  readonly preparedOnServer?: boolean;
  /** Needs Chromium. */
  readonly browser?: boolean;
  /** Records or reads the write probes (test/write-leaks/README.md). */
  readonly probes?: boolean;
  /** Its files are divided among the processes. */
  readonly split?: boolean;
  /** In `.ci/run`, its files wait in the queue, apart from those of `core.ts`. */
  readonly queued?: boolean;
  /** The files of it that `npm test` runs without arguments, with their first story only. None if absent. */
  readonly quick?: true | readonly string[];
}

export const root = fileURLToPath(new URL('../', import.meta.url));

export const stories: Kind = {
  name: 'stories',
  files: ['src/**/*.story.test.ts', 'test/stories/**/*.test.ts'],
  split: true,
  quick: chosenStoryFiles,
};

export const serverStories: Kind = {
  name: 'stories',
  label: 'stories (PostgreSQL server)',
  files: stories.files,
  server: 'required',
  split: true,
  probes: true,
};

/** These tests are long, and check rights, parameters and limits, not drivers: one database is enough. */
const onOneDatabase = /(leaks|bad-numbers|french-fallback|mail-quota|server-statements)\.test\.ts$/;

export function labelOf({ name, label = name }: Kind): string {
  return label;
}

/** Files of other kinds, run again without programs or fonts. A path does not select it. */
export const nodeAlone: Kind = {
  name: 'node-alone',
  files: ['src/**/*.test.ts', 'test/{stories,house}/*.test.ts'],
};

const kinds: readonly Kind[] = [
  serverStories,
  stories,
  { name: 'journey', files: ['test/journey/*.test.ts'], apart: true, browser: true, queued: true },
  { name: 'browser', files: ['test/browser/journey.test.ts'], apart: true, browser: true, quick: true },
  {
    name: 'browser',
    label: 'browser (other files)',
    files: ['test/browser/*.test.ts', '!test/browser/journey.test.ts'],
    server: 'optional',
    apart: true,
    prepared: true,
    preparedOnServer: true,
    browser: true,
    queued: true,
  },
  { name: 'smoke', files: ['test/smoke/*.test.ts'], apart: true, prepared: true, browser: true },
  { name: 'races', files: ['test/races/*.test.ts'], server: 'required', queued: true },
  { name: 'upgrade', files: ['test/upgrade/*.test.ts'], split: true, queued: true },
  {
    name: 'crash',
    files: ['test/crash/*.test.ts'],
    server: 'optional',
    apart: true,
    prepared: true,
    queued: true,
  },
  { name: 'rules', files: ['src/**/*.test.ts'], quick: true },
  {
    name: 'commands',
    files: ['test/{commands,postgres}/*.test.ts'],
    apart: true,
    prepared: true,
    queued: true,
  },
  { name: 'house', files: ['test/house/*.test.ts'], quick: true },
  nodeAlone,
];

/** Runs last: it judges what all the stories recorded. */
export const writeLeaks: Kind = {
  name: 'stories',
  label: 'write leaks',
  files: ['test/write-leaks/*.test.ts'],
  probes: true,
};

export const kindNames: readonly string[] = ['checks', ...new Set(kinds.map((kind) => kind.name))];

/** Paths from the root. A kind with no selected file is absent. */
export type Files = ReadonlyMap<Kind, readonly string[]>;

export interface Selection {
  readonly checks: boolean;
  readonly files: Files;
  readonly unmatched: readonly string[];
}

/**
 * Each argument is a kind, or a file or folder named from `cwd`. No argument selects the quick part, `--rest` what that
 * leaves out (a part of every story file), and `--all` both. Without either, a path's stories run on the embedded database alone where they can.
 */
export function select(args: readonly string[], cwd: string): Selection {
  const names = args.filter((arg) => !['--all', '--rest', '--share'].includes(arg));
  const named = selectNamed(names, cwd);
  const quick = args.length === 0;
  if (args.includes('--all') && !args.includes('--rest')) return named;
  if (!quick && !args.includes('--rest')) return { ...named, files: onceEach(named.files) };
  const files = [...named.files]
    .map(
      ([kind, own]) =>
        [kind, own.filter((file) => isQuick(kind, file) === quick || (!quick && kind === stories))] as const,
    )
    .filter(([, own]) => own.length > 0);
  return { ...named, checks: quick, files: new Map(files) };
}

function onceEach(files: Files): Files {
  if (files.has(writeLeaks)) return files;
  const once = [...files].map(
    ([kind, own]) =>
      [kind, own.filter((file) => kind !== serverStories || onOneDatabase.test(file))] as const,
  );
  return new Map(once.filter(([, own]) => own.length > 0));
}

export function isQuick({ quick }: Kind, file: string): boolean {
  return quick === true || (quick?.includes(file) ?? false);
}

function selectNamed(args: readonly string[], cwd: string): Selection {
  const prefixes = new Map(args.map((arg) => [arg, join(resolve(cwd, arg), sep)]));
  const matches = (arg: string, kind: Kind, file: string): boolean =>
    kindNames.includes(arg) ? arg === kind.name : join(root, file, sep).startsWith(prefixes.get(arg) ?? '');
  const isNamed = (kind: Kind, file: string): boolean =>
    args.length === 0 || args.some((arg) => matches(arg, kind, file));
  const everyStory = filesOf(writeLeaks).some((file) => isNamed(writeLeaks, file));
  const files = new Map<Kind, string[]>();
  for (const kind of [...kinds, writeLeaks]) {
    if (kind === nodeAlone && args.length > 0 && !args.includes(kind.name)) continue;
    const own = filesOf(kind).filter(
      (file) => isNamed(kind, file) || (everyStory && kind.name === 'stories'),
    );
    if (own.length > 0) files.set(kind, own);
  }
  const isMatched = (arg: string): boolean =>
    [...files].some(([kind, own]) => own.some((file) => matches(arg, kind, file)));
  return {
    checks: args.length === 0 || args.includes('checks'),
    files,
    unmatched: args.filter((arg) => arg !== 'checks' && !isMatched(arg)),
  };
}

/** Without a server, the embedded database takes the stories that run on one database, and all of them to record the write probes. */
export function withoutServer(files: Files): Files {
  const moved = (files.get(serverStories) ?? []).filter(
    (file) => files.has(writeLeaks) || onOneDatabase.test(file),
  );
  if (moved.length === 0) return files;
  const embedded = [...new Set([...(files.get(stories) ?? []), ...moved])].sort();
  return new Map([[stories, embedded], ...[...files].filter(([kind]) => kind !== stories)]);
}

/** The test files that contain this text, in any case, as absolute paths. */
export function filesWithText(text: string): string[] {
  return [...new Set(kinds.flatMap(filesOf))]
    .map((file) => join(root, file))
    .filter((path) => readFileSync(path, 'utf8').toLowerCase().includes(text.toLowerCase()));
}

const found = new Map<Kind['files'], string[]>();

/** Paths from the root, with forward slashes on every system. Throws if there is none: the run would pass without them. */
export function filesOf(kind: Kind): string[] {
  const all = found.get(kind.files) ?? globSync([...kind.files], { cwd: root }).sort();
  found.set(kind.files, all);
  if (all.length === 0) throw new Error(`No file of ${labelOf(kind)} matches ${kind.files.join(', ')}.`);
  return all
    .filter((file) => kind.name !== 'rules' || !file.endsWith('.story.test.ts'))
    .filter((file) => kind !== nodeAlone || usesProgramOrFont(file))
    .filter((file) => kind !== stories || !onOneDatabase.test(file));
}
