// What each story did on the embedded database. The stories that run on the server are planned from it.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { root } from './kinds.ts';
import { type Plan, type Story, storyId } from './plan.ts';

export interface LoggedStory extends Story {
  readonly seconds: number;
  /** The forms that it sent and that wrote something, as `formKey` names them. */
  readonly forms: readonly string[];
  /** Those that also added a journal entry. Another may have only locked a row, by an update that changes nothing. */
  readonly journalled: readonly string[];
  /** The SQL that ran without error, and that no earlier story of its process had sent. */
  readonly statements: readonly string[];
}

const saved = join(root, 'test-results/stories.json');

/** Keeps `earlier`, and the JSON lines that the story processes appended to `lines`, in the order of their files. */
export function saveStoryLog(lines: string, sources: string, earlier: readonly LoggedStory[]): LoggedStory[] {
  const added = (existsSync(lines) ? readFileSync(lines, 'utf8') : '')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as LoggedStory);
  const stories = [...earlier, ...added].sort((a, b) => (a.file < b.file ? -1 : Number(a.file > b.file)));
  mkdirSync(dirname(saved), { recursive: true });
  writeFileSync(saved, JSON.stringify({ sources, stories }));
  return stories;
}

/** Null unless the stories have run on the files as they are now. */
export function readStoryLog(): readonly LoggedStory[] | null {
  if (!existsSync(saved)) return null;
  const { sources, stories } = JSON.parse(readFileSync(saved, 'utf8')) as {
    sources: string;
    stories: LoggedStory[];
  };
  return sources === sourcesVersion() ? stories : null;
}

/** Changes when a file of the program or of the tests is saved. */
export function sourcesVersion(): string {
  const hash = createHash('sha1');
  for (const path of globSync('{src,test,migrations,example,templates}/**/*.*', { cwd: root }).sort())
    hash.update(`${path} ${statSync(join(root, path)).mtimeMs}\n`);
  return hash.digest('hex');
}

/** For each form, the first story that surely writes with it. The write-leak tests try the form during that story. */
export function firstSenders(log: readonly LoggedStory[]): Record<string, string> {
  const senders: Record<string, string> = {};
  for (const list of ['journalled', 'forms'] as const)
    for (const story of log) for (const form of story[list]) senders[form] ??= storyId(story);
  return senders;
}

/** For the server, after the first stories: every story but the first ones that the write-leak tests do not need. */
export function planAfterFirstStories(log: readonly LoggedStory[]): Plan {
  const first = log.filter((story) => story.isFirst);
  const journalled = new Set(first.flatMap((story) => story.journalled));
  const senders = firstSenders(first);
  const needed = new Set(Object.values(senders));
  return {
    // Any story may try another form: the first one may only have locked a row with it.
    probedBy: Object.fromEntries(Object.entries(senders).filter(([form]) => journalled.has(form))),
    except: first.map(storyId).filter((id) => !needed.has(id)),
  };
}
