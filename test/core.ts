// What `.ci/run` always runs. Every other test waits in its queue.
import type { Kind } from './kinds.ts';

const [oldestRelease, newestRelease] = ['2431bf4', '88e26ce64'];

/** Of the kinds that are otherwise queued: how the paths start. */
export const coreFiles: readonly string[] = [
  `test/upgrade/${oldestRelease}-`,
  `test/upgrade/${newestRelease}-`,
  'test/crash/kill9.test.ts',
  'test/commands/restore-drill.test.ts',
  'test/commands/package.test.ts',
  'test/browser/every-page.test.ts',
];

export function isQueued(kind: Kind, file: string): boolean {
  return kind.queued === true && !coreFiles.some((start) => file.startsWith(start));
}

/** Story files that run whole: the tests of read leaks, and that of the first stories' SQL. */
export function isCoreStoryFile(file: string): boolean {
  return /leaks|secrecy|confidential-facts|who-may-publish|server-statements/.test(file);
}

/** Long, and not written to try a form: they stay in the queue when they change. */
export const longStoryFiles: readonly string[] = [
  'api-answers',
  'backup-files',
  'bad-numbers',
  'example-any-year',
  'french-fallback',
  'later-years',
  'mail-quota',
].map((name) => `test/stories/${name}.test.ts`);
