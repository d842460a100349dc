// Which story sends each form. The write-leak tests need those stories, so CI's core runs them, and queues the others.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCoreStoryFile, longStoryFiles } from './core.ts';
import { root } from './kinds.ts';
import type { Plan } from './plan.ts';
import { firstSenders, type LoggedStory, planAfterFirstStories } from './story-log.ts';
import { openRoutes, readOnlyRoutes } from './write-leaks/exceptions.ts';
import type { Probe } from './write-leaks/probe.ts';

export interface FormSenders {
  /** The hash of each story file when its forms were recorded. */
  readonly files: Readonly<Record<string, string>>;
  /** By `formKey`, a `storyId`. */
  readonly senders: Readonly<Record<string, string>>;
}

export interface PlannedFiles {
  readonly files: readonly string[];
  readonly plan: Plan;
}

export type TriedForm = Pick<Probe, 'route' | 'key' | 'story'> & Partial<Pick<Probe, 'checks'>>;

function hashOf(file: string): string {
  return createHash('sha1')
    .update(readFileSync(join(root, file)))
    .digest('hex')
    .slice(0, 10);
}

function fileOf(storyId: string): string {
  return storyId.split(': ')[0] ?? '';
}

/** Divides the server's stories. A file that is new or changed since the record may send any form, so it is in the core. */
export function divideStories(
  files: readonly string[],
  recorded: FormSenders,
  log: readonly LoggedStory[],
): Record<'core' | 'queue', PlannedFiles> {
  const unchanged = new Set(files.filter((file) => recorded.files[file] === hashOf(file)));
  const queued = files.filter(
    (file) => !isCoreStoryFile(file) && (unchanged.has(file) || longStoryFiles.includes(file)),
  );
  const afterFirst = planAfterFirstStories(log);
  const known = Object.entries(recorded.senders).filter(([, story]) => unchanged.has(fileOf(story)));
  const probedBy = { ...afterFirst.probedBy, ...Object.fromEntries(known) };
  const first = firstSenders(log.filter((story) => story.isFirst));
  const senders = new Set(Object.values({ ...first, ...probedBy }));
  const only = [...files.filter((file) => !queued.includes(file)), ...senders];
  const needed = new Set(only.map(fileOf));
  return {
    core: {
      files: files.filter((file) => needed.has(file)),
      plan: { only, probedBy, except: afterFirst.except?.filter((story) => !senders.has(story)) },
    },
    queue: { files: queued, plan: { first: 'except', except: [...senders] } },
  };
}

/** A killed process may leave its last line unfinished. */
export function readTriedForms(probesFile: string): TriedForm[] {
  const lines = existsSync(probesFile) ? readFileSync(probesFile, 'utf8').split('\n') : [];
  return lines.slice(0, -1).map((line) => JSON.parse(line) as TriedForm);
}

/** The POST routes for which the write-leak tests would find no form. */
export function untriedRoutes(tried: readonly TriedForm[]): string[] {
  const done = new Set([
    ...tried.map(({ route }) => route),
    ...Object.keys({ ...openRoutes, ...readOnlyRoutes }),
  ]);
  const siteMap = readFileSync(join(root, 'test/house/site-map.txt'), 'utf8');
  return [...siteMap.matchAll(/^POST +(\S+)/gm)]
    .map(([, path = '']) => path)
    .filter((path) => !done.has(path));
}

/** Where two processes tried one form, keeps the story that allowed more of its checks. */
export function sendersOf(files: readonly string[], tried: readonly TriedForm[]): FormSenders {
  const checksOf = ({ checks }: TriedForm): number =>
    (checks?.twoEdits?.played.length ? 100 : 0) + (checks?.longLists.length ?? 0);
  const sorted = tried.toSorted((a, b) => a.key.localeCompare(b.key, 'en') || checksOf(a) - checksOf(b));
  return {
    files: Object.fromEntries(files.map((file) => [file, hashOf(file)])),
    senders: Object.fromEntries(sorted.map(({ key, story }) => [key, story])),
  };
}
