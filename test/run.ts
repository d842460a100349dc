// `run.ts [--all|--rest [--share]] [--shard i/n] [--name TEXT] [--watch] [--debug] [KIND|PATH...]`:
// runs the selected checks and tests, then prints the real counts.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findOrInstallBrowser, noBrowser } from './browser/chromium-path.ts';
import { readChanges } from './changes.ts';
import { checkJob, otherChecks, quickChecks } from './checks.ts';
import { withoutPdftotext } from './harness/pdf-text.ts';
import {
  filesOf,
  filesWithText,
  isQuick,
  type Kind,
  kindNames,
  labelOf,
  root,
  select,
  serverStories,
  stories,
  withoutServer,
  writeLeaks,
} from './kinds.ts';
import { type Options, readOptions } from './options.ts';
import { type Plan, storyId } from './plan.ts';
import { type Job, longestFirst, processesAtOnce } from './pool.ts';
import { installDebian } from './programs.ts';
import { withProgress } from './progress.ts';
import { gathered, inQueueOrder } from './queue.ts';
import { shardOf } from './shards.ts';
import {
  firstSenders,
  type LoggedStory,
  planAfterFirstStories,
  readStoryLog,
  saveStoryLog,
  sourcesVersion,
} from './story-log.ts';
import { leftOutList, type Run, summary } from './summary.ts';
import { type ProcessOptions, runTestFiles } from './test-process.ts';
import { recordedSeconds, split, type Timings, writeTimings } from './timings.ts';
import { fewerCollections, keepFreedMemory } from './v8-flags.ts';
import { watchTests } from './watch.ts';

/** Each process of stories loads the program and its own databases. */
const secondsWorthSplitting = 8;
/** In the queue, repeats of stories share a process up to this length: each process loads the example. */
const secondsOfRepeats = 150;
const minutesOfQueue = 60;

const { args, shard, watch, ...focus } = givenOptions();
const isQuickRun = args.length === 0 && !focus.name;
const isCi = !['', 'false', '0'].includes(process.env['CI'] ?? '');
const processes = focus.debug ? 1 : processesAtOnce;
// npm runs scripts from the root, and tells where it was called.
const named = select([...args, ...filesForName()], process.env['INIT_CWD'] ?? process.cwd());
if (named.unmatched.length > 0)
  refuse(
    `No test matches ${named.unmatched.join(', ')}. Give a test file, a folder, or one of: ${kindNames.join(', ')}.`,
    named.unmatched.length,
  );
const selection = shard ? shardOf(named, shard) : named;
const changes = args.includes('--share') ? readChanges(root, process.env['TOTEM_TEST_BASE']) : null;
const deadline = Number(process.env['TOTEM_TEST_DEADLINE']) * 1000 || Date.now() + minutesOfQueue * 60_000;
const kinds = [...selection.files.keys()];
if (focus.name && kinds.includes(writeLeaks))
  refuse('The write-leak tests need every story. With --name, give a file, a folder or nothing.', 1);
if (watch) {
  if (selection.checks || kinds.some((kind) => kind.server || kind.apart))
    refuse('--watch runs rules, and stories on the embedded database. Give a file or a folder of those.', 1);
  await watchTests([...selection.files.values()].flat(), focus);
}
const scratch = mkdtempSync(join(tmpdir(), 'totem-test-'));
const runs: Run[] = [];
const timings: Timings = {};

const needsBrowser = kinds.some((kind) => kind.browser);
// Found once, so that two test files never install it at the same time.
const browser = needsBrowser ? findOrInstallBrowser(isCi) : undefined;
if (needsBrowser) process.stdout.write(`Browser for the tests: ${browser ?? 'none'}\n`);
if (withoutPdftotext && selection.checks && kinds.includes(stories)) installDebian(['poppler-utils']);
const needsServer = kinds.some((kind) => kind.server);
const server = needsServer
  ? await (await import('./postgres/server.ts')).postgresServer({ tuned: true })
  : null;
if (needsServer)
  process.stdout.write(`PostgreSQL server for the tests: ${server?.version.split(' on ')[0] ?? 'none'}\n`);
const selected = server ? selection.files : withoutServer(selection.files);
/** In `.ci/run`, the later stories run on the server, where the write-leak tests need most of them, and their embedded run is queued. */
const repeatedLater = changes && server ? (selected.get(stories) ?? []) : [];
try {
  await runLaterTests(await runFirstTests());
} finally {
  await server?.stop();
  rmSync(scratch, { recursive: true, force: true });
}
writeResults();
const { text, succeeded } = summary(runs);
if (focus.name && runs.every((run) => run.passed + run.skipped + run.failures.length === 0))
  refuse(`No test of these files has "${focus.name}" in its name.`, 1);
process.stdout.write(text);
process.exitCode = succeeded ? 0 : 1;

function givenOptions(): Options {
  try {
    return readOptions(process.argv.slice(2));
  } catch (error) {
    return refuse((error as Error).message, 1);
  }
}

/** `--name` without a path or a kind loads only the files where that text is written. */
function filesForName(): string[] {
  if (!focus.name || !namesNothing()) return [];
  const files = filesWithText(focus.name);
  return files.length > 0 ? files : refuse(`No test file contains "${focus.name}".`, 1);
}

function namesNothing(): boolean {
  return args.every((arg) => arg.startsWith('--'));
}

function runJobs(jobs: readonly Job[]): Promise<void> {
  return withProgress(jobs, processes);
}

function refuse(reason: string, failures: number): never {
  process.stderr.write(`${reason}\n`);
  process.stdout.write(`0 passed, ${failures} failed\n`);
  process.exit(2);
}

/** The checks, the stories on the embedded database, and the kinds that never wait in the queue. Answers the stories' log, if whole. */
async function runFirstTests(): Promise<readonly LoggedStory[] | null> {
  const embedded = selected.get(stories) ?? [];
  const isLogged =
    !focus.name &&
    !usesProbes(stories) &&
    filesOf(stories).every((file) => embedded.includes(file) || (isQuickRun && !isQuick(stories, file)));
  const earlier = (isLogged && args.includes('--rest') && readStoryLog()) || [];
  const done = earlier.filter((story) => story.isFirst && isQuick(stories, story.file));
  const isFirstOnly = isQuickRun || repeatedLater.length > 0;
  const plan: Plan = { first: isFirstOnly ? 'only' : undefined, except: done.map(storyId) };
  const storyFiles = isFirstOnly
    ? embedded.filter((file) => file.startsWith('src/') && !done.some((story) => story.file === file))
    : embedded;
  const [lines, sources] = [join(scratch, 'stories.jsonl'), isLogged ? sourcesVersion() : ''];
  const storyJobs = jobsOf(stories, storyFiles, plan, isLogged ? { TOTEM_TEST_STORY_LOG: lines } : {});
  const example = storyJobs.length > 1 && isLogged ? [exampleJob()] : [];
  const others = [...selected].filter(([kind]) => kind.name !== 'stories' && !kind.queued);
  await runJobs(
    longestFirst([
      ...example,
      ...storyJobs.map((job) => ({ ...job, needs: example })),
      ...checkJobs(),
      ...others.flatMap(([kind, files]) => jobsOf(kind, files)),
    ]),
  );
  return isLogged ? saveStoryLog(lines, sources, done) : null;
}

function checkJobs(): Job[] {
  const isWholeRest = args.includes('--rest') && namesNothing() && !focus.name && (shard?.index ?? 1) === 1;
  const checks = [
    ...(selection.checks ? quickChecks : []),
    ...((selection.checks && !isQuickRun) || isWholeRest ? otherChecks : []),
  ];
  return checks.map((check) => checkJob(check, (run) => runs.push(run)));
}

/** The stories on the server with the leak tests, then the queue. */
async function runLaterTests(log: readonly LoggedStory[] | null): Promise<void> {
  const onServer = selected.get(serverStories) ?? [];
  const queued = [...selected].filter(([kind]) => kind.queued);
  if (!changes) {
    const probing = jobsOf(serverStories, onServer, { probedBy: log ? firstSenders(log) : undefined });
    const others = queued.flatMap(([kind, files]) => jobsOf(kind, files));
    return runJobs(longestFirst([...probing, ...writeLeakJobs(probing), ...others]));
  }
  const probing = jobsOf(serverStories, onServer, planAfterFirstStories(readStoryLog() ?? []));
  const items = [...queued, [stories, repeatedLater] as const].flatMap(([kind, files]) =>
    files.map((file) => ({ kind, file })),
  );
  process.stdout.write(
    `The queue is ordered for ${changes.files.length} changed files and commit ${changes.commit}.\n`,
  );
  const queue = gathered(
    inQueueOrder(items, changes),
    ({ kind }) => kind === stories,
    ({ kind, file }) => secondsOf(kind, [file]),
    secondsOfRepeats,
  );
  await runJobs([...probing, ...writeLeakJobs(probing), ...queue.flatMap(queuedJob)]);
}

function writeLeakJobs(needs: readonly Job[]): Job[] {
  return jobsOf(writeLeaks, selected.get(writeLeaks) ?? []).map((job) => ({ ...job, needs }));
}

/** Runs the files if the deadline has not passed when their turn comes. */
function queuedJob(group: readonly { kind: Kind; file: string }[]): Job[] {
  const [first] = group;
  if (!first) return [];
  const files = group.map(({ file }) => file).sort();
  const kind = { ...first.kind, probes: false };
  const job = processJob(kind, kind.apart ? first.file : `${labelOf(kind)}, repeats`, files, {
    first: kind.apart ? undefined : 'except',
  });
  const leaveOut = async (): Promise<void> => {
    runs.push({ label: labelOf(kind), seconds: 0, passed: 0, skipped: 0, failures: [], leftOut: files });
  };
  return [{ ...job, run: () => (Date.now() < deadline ? job.run() : leaveOut()) }];
}

function writeResults(): void {
  const folder = join(root, 'test-results');
  mkdirSync(folder, { recursive: true });
  writeTimings(folder, timings);
  const leftOut = runs.flatMap((run) => run.leftOut ?? []).sort();
  writeFileSync(join(root, leftOutList), leftOut.map((line) => `${line}\n`).join(''));
}

function secondsOf(kind: Kind, files: readonly string[]): number {
  return files.reduce((sum, file) => sum + recordedSeconds(labelOf(kind), file, kind.apart), 0);
}

function jobsOf(
  kind: Kind,
  files: readonly string[],
  plan: Plan = {},
  env: Record<string, string> = {},
): Job[] {
  if (files.length === 0) return [];
  if (kind.server === 'required' && !server) return [skipJob(kind, files, 'no PostgreSQL server')];
  if (kind.apart) return files.map((file) => processJob(kind, file, [file], plan, env));
  // Unless the plan shares out the forms, one process records the probes, so that each form is tried once.
  const canSplit = kind.split && !isQuickRun && (!usesProbes(kind) || plan.probedBy);
  const groups =
    canSplit && secondsOf(kind, files) >= secondsWorthSplitting
      ? split(files, processes, (file) => secondsOf(kind, [file]))
      : [files];
  const titleOf = (index: number): string =>
    groups.length > 1 ? `${labelOf(kind)} ${index + 1} of ${groups.length}` : labelOf(kind);
  return groups.map((group, index) => processJob(kind, titleOf(index), group, plan, env));
}

function processJob(
  kind: Kind,
  title: string,
  files: readonly string[],
  plan: Plan,
  env: Record<string, string> = {},
): Job {
  // In CI the files run, and fail.
  if (kind.browser && !browser && !isCi) return skipJob(kind, files, noBrowser);
  const progress = { done: 0, total: files.length };
  const onProgress = (done: number): void => {
    progress.done = done;
  };
  return {
    files: progress,
    browser: kind.browser === true,
    seconds: secondsOf(kind, files),
    // The build or the example may fail: the other kinds still run, and the summary names the cause.
    run: () =>
      runTests(kind, title, files, { plan, env, onProgress }).catch((error: unknown) => {
        const failure = {
          file: title,
          name: 'could not be prepared',
          reason: String(error).replace(/\s+/g, ' ').slice(-400),
        };
        runs.push({ label: labelOf(kind), seconds: 0, passed: 0, skipped: 0, failures: [failure] });
      }),
  };
}

/** Probes are quicker on a server; the embedded database takes them when there is none. */
function usesProbes(kind: Kind): boolean {
  return selected.has(writeLeaks) && (kind.probes === true || (kind === stories && !server));
}

function skipJob(kind: Kind, files: readonly string[], reason: string): Job {
  const run = { label: labelOf(kind), seconds: 0, passed: 0, skipped: files.length, failures: [] };
  return { seconds: 0, run: async () => void runs.push({ ...run, skipReason: reason }) };
}

/** Caches the example before the stories start, or each of their processes would load it. They report a failure to load. */
function exampleJob(): Job {
  return {
    seconds: Infinity,
    run: async () => {
      await runTestFiles('the example', ['test/cache-example.ts'], {
        nodeOptions: fewerCollections,
        env: keepFreedMemory,
      });
    },
  };
}

async function runTests(
  kind: Kind,
  title: string,
  files: readonly string[],
  { env, ...options }: ProcessOptions,
): Promise<void> {
  const isLong = kind.name === 'stories';
  const { seconds, times, result } = await runTestFiles(title, files, {
    ...options,
    ...focus,
    nodeOptions: isLong ? fewerCollections : [],
    env: {
      ...(isLong ? keepFreedMemory : {}),
      ...env,
      ...(needsServer && !server ? { TOTEM_TEST_NO_SERVER: '1' } : {}),
      ...(kind.server || kind.prepared
        ? await (await import('./prepared.ts')).variablesFor(kind, server, scratch)
        : {}),
      ...(usesProbes(kind) ? { TOTEM_TEST_PROBES: join(scratch, 'probes.jsonl') } : {}),
    },
  });
  const label = labelOf(kind);
  const setUpSeconds = Object.values(times).reduce((rest, own) => rest - own, seconds);
  const own = Object.entries(times).map(([file, spent]) => [
    file,
    kind.apart ? [spent, setUpSeconds] : [spent],
  ]);
  timings[label] = { ...timings[label], ...Object.fromEntries(own) };
  runs.push({ label, seconds, setUpSeconds, ...result });
}
