// What the runner tells a test process about its stories. Without a plan, they all run.
import { readFileSync } from 'node:fs';
import { type TestContext, type TestOptions, test } from 'node:test';
import { loading } from './current-test.ts';

export interface Plan {
  /** Whether the first story of each `*.story.test.ts` file is the only one to run, or the only one not to. */
  readonly first?: 'only' | 'except';
  /** Files to which `first` does not apply. */
  readonly whole?: readonly string[];
  /** The only stories to run, by `storyId` or by file. */
  readonly only?: readonly string[];
  /** Stories that another process runs, by `storyId`. */
  readonly except?: readonly string[];
  /** For each form, the story during which the write-leak tests try it. Any story may try a form that is not listed. */
  readonly probedBy?: Readonly<Record<string, string>>;
}

export interface Story {
  readonly file: string;
  readonly name: string;
  readonly isFirst: boolean;
}

const planFile = process.env['TOTEM_TEST_PLAN'];

export const plan: Plan = planFile ? (JSON.parse(readFileSync(planFile, 'utf8')) as Plan) : {};

export function storyId({ file, name }: Pick<Story, 'file' | 'name'>): string {
  return `${file}: ${name}`;
}

export function isPlanned({ first, whole, only, except }: Plan, story: Story): boolean {
  if (first && !whole?.includes(story.file) && story.isFirst !== (first === 'only')) return false;
  if (only && !only.includes(story.file) && !only.includes(storyId(story))) return false;
  return !except?.includes(storyId(story));
}

/** Their stories try every case, or random ones, and are no feature's main path. They all run with the later stories. */
const exhaustiveFiles = [
  'src/app/api/public-api',
  'src/council/desks/buttons',
  'src/council/overview/coherence',
  'src/council/overview/lives',
  'src/funding/awards/real-calls',
  'src/funding/overview/lives',
  'src/funding/past/later-files',
  'src/label/jury/jury-secrecy',
  'src/register/imports/batches/batch-size',
  'src/register/imports/export-again',
  'src/register/search/search',
  'src/register/table/new-year',
  'src/register/workspace/caches',
].map((name) => `${name}.story.test.ts`);

const filesWithStory = new Set<string>(exhaustiveFiles);

/** Declares the story as a test, if the plan has it. */
export function declareStory(name: string, work: (t: TestContext, story: Story) => Promise<void>): void {
  const { file } = loading;
  const story = { file, name, isFirst: file.endsWith('.story.test.ts') && !filesWithStory.has(file) };
  filesWithStory.add(file);
  if (isPlanned(plan, story)) void test(name, (t) => work(t, story));
}

type Work = (t: TestContext) => unknown;

/** node:test's `test`, for a test of a story file that needs no world: it runs once, with the file's later stories. */
export function testAmongStories(name: string, ...rest: [Work] | [TestOptions, Work?]): void {
  if (isPlanned(plan, { file: loading.file, name, isFirst: false }))
    Reflect.apply(test, null, [name, ...rest]);
}
