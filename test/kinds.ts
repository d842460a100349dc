// The kinds of tests, and their files.
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';

export interface Kind {
  readonly name: string;
  readonly files: readonly string[];
  /** Without a PostgreSQL server, `required` files are skipped; `optional` ones skip their own tests. */
  readonly server?: 'required' | 'optional';
  /** Each file in its own process: they start the program, or stop it. */
  readonly apart?: boolean;
  /** Its files start the program with the example: on copies of a data folder made once, first start and all. */
  readonly prepared?: boolean;
  /** With a server, that first start is on it, and they get copies of its database: pages then take less processor time. */
  readonly preparedOnServer?: boolean;
  /** Its files get the embedded data folder, and may ask `serverInstance` for such a copy too. */
  readonly preparedOnBoth?: boolean;
  /** Needs Chromium. */
  readonly browser?: boolean;
  /** Its files are divided among the processes. */
  readonly split?: boolean;
}

export const root = fileURLToPath(new URL('../', import.meta.url));

/** On the server when there is one. */
export const stories: Kind = {
  name: 'stories',
  files: ['src/**/*.story.test.ts', 'test/stories/**/*.test.ts'],
  server: 'optional',
  split: true,
};

/** Story files, on the embedded database. */
export const embedded: Kind = { name: 'embedded', files: stories.files };

/** They judge the forms that all the stories sent. */
export const writeLeaks: Kind = { name: 'write-leaks', files: ['test/write-leaks/*.test.ts'] };

export const rules: Kind = { name: 'rules', files: ['src/**/*.test.ts', '!src/**/*.story.test.ts'] };
export const house: Kind = { name: 'house', files: ['test/house/*.test.ts'] };

/** Files of `npm test`, run again without programs or fonts. */
export const nodeAlone: Kind = { name: 'node-alone', files: ['src/**/*.test.ts', ...house.files] };

/** In the order in which they start: the longest processes first. */
export const kinds: readonly Kind[] = [
  { name: 'checks', files: ['test/checks/*.test.ts'] },
  stories,
  embedded,
  { name: 'upgrade', files: ['test/upgrade/*.test.ts'], server: 'optional', split: true },
  writeLeaks,
  { name: 'journey', files: ['test/journey/*.test.ts'], apart: true, browser: true },
  { name: 'first-journey', files: ['test/browser/journey.test.ts'], apart: true, browser: true },
  {
    name: 'browser',
    files: ['test/browser/*.test.ts', '!test/browser/journey.test.ts'],
    server: 'optional',
    apart: true,
    prepared: true,
    preparedOnServer: true,
    browser: true,
  },
  { name: 'races', files: ['test/races/*.test.ts'], server: 'required' },
  { name: 'commands', files: ['test/{commands,postgres}/*.test.ts'], apart: true, prepared: true },
  {
    name: 'crash',
    files: ['test/crash/*.test.ts'],
    server: 'optional',
    apart: true,
    prepared: true,
    preparedOnBoth: true,
  },
  { name: 'smoke', files: ['test/smoke/*.test.ts'], apart: true, prepared: true, browser: true },
  nodeAlone,
  rules,
  house,
];

/** Paths from the root, with forward slashes on every system. Throws if there is none: the run would pass without them. */
export function filesOf(kind: Kind): string[] {
  const files = globSync([...kind.files], { cwd: root }).sort();
  if (files.length === 0) throw new Error(`No file of ${kind.name} matches ${kind.files.join(', ')}.`);
  return files;
}
