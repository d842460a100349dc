// `run.ts [--all|--rest [--share]] [--shard i/n] [--name TEXT] [--watch] [--debug] [--list] [KIND|PATH...]`:
// runs the selected checks and tests, then prints the real counts.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findOrInstallBrowser, noBrowser } from './browser/chromium-path.ts';
import { type Changes, commitSeed, readChanges } from './changes.ts';
import { checkJob, otherChecks, quickChecks } from './checks.ts';
import { isQueued } from './core.ts';
import recordedSenders from './form-senders.json' with { type: 'json' };
import {
  divideStories,
  type PlannedFiles,
  readTriedForms,
  sendersOf,
  untriedRoutes,
} from './form-senders.ts';
import { withoutPdftotext } from './harness/pdf-text.ts';
import {
  filesOf,
  filesWithText,
  isQuick,
  type Kind,
  kindNames,
  labelOf,
  nodeAlone,
  root,
  select,
  serverStories,
  stories,
  withoutServer,
  writeLeaks,
} from './kinds.ts';
import { isSkippedByHelpers, nodeAloneVariables } from './node-alone.ts';
import { type Options, readOptions } from './options.ts';
import { type Plan, storyId } from './plan.ts';
import { type Job, longestFirst, processesAtOnce } from './pool.ts';
import { installDebian } from './programs.ts';
import { withProgress } from './progress.ts';
import { gathered, inQueueOrder } from './queue.ts';
import { shardOf } from './shards.ts';
import { firstSenders, type LoggedStory, readStoryLog, saveStoryLog, sourcesVersion } from './story-log.ts';
import { leftOutList, type Run, shareLine, summary } from './summary.ts';
import { type ProcessOptions, runTestFiles } from './test-process.ts';
import { mergeTimings, readTimings, recordedSeconds, split, type Timings, writeTimings } from './timings.ts';
import { fewerCollections, keepFreedMemory } from './v8-flags.ts';
import { watchTests } from './watch.ts';

/** Each process of stories loads the program and its own databases. */
const secondsWorthSplitting = 8;
/** In the queue, files of one kind share a process up to this length: each process loads the program. */
const secondsOfGroup = 150;
const minutesOfQueue = 60;
/** A process of the queue that is still running this long after the deadline is stopped. */
const overtimeMs = 15 * 60_000;

const { args, shard, watch, list, ...focus } = givenOptions();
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
if (list) {
  await new Promise((resolve) => process.stdout.write(listing(), resolve));
  process.exit(0);
}
if (watch) {
  if (selection.checks || kinds.some((kind) => kind.server || kind.apart))
    refuse('--watch runs rules, and stories on the embedded database. Give a file or a folder of those.', 1);
  await watchTests([...selection.files.values()].flat(), focus);
}
const scratch = mkdtempSync(join(tmpdir(), 'totem-test-'));
const runs: Run[] = [];
const timings: Timings = {};
const probesFile = join(scratch, 'probes.jsonl');
const resultsFolder = join(root, 'test-results');
// Those of `npm test`. Read now, since the runner's own tests write that file too.
const earlierTimings = args.includes('--rest') ? readTimings(resultsFolder) : {};
const notes: string[] = [];
if (args.includes('--all')) addCommitSeed();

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
/** In `.ci/run`, only the first stories run on the embedded database outside the queue. */
const repeatedLater = changes && server ? (selected.get(stories) ?? []) : [];
try {
  const log = await runFirstTests();
  await (changes ? runUntilDeadline(changes) : runLaterTests(log));
} finally {
  await server?.stop();
  rmSync(scratch, { recursive: true, force: true });
}
writeResults();
if (changes) notes.push(...[...selected].map(([kind, files]) => shareLine(labelOf(kind), files, runs)));
const { text, succeeded } = summary(runs, notes);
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

function addCommitSeed(): void {
  const seed = process.env['TOTEM_TEST_SEED'] ? null : commitSeed(root);
  if (seed === null) return;
  process.env['TOTEM_TEST_COMMIT_SEED'] = String(seed);
  const note = `Property tests also play this commit's seed. To repeat it: TOTEM_TEST_SEED=${seed}`;
  process.stdout.write(`${note}\n`);
  notes.push(note);
}

/** Each file with its recorded seconds and, with `--share`, its place in a run that has a server. */
function listing(): string {
  const { core, queue } = divideStories(selection.files.get(serverStories) ?? [], recordedSenders, []);
  const placeOf = (kind: Kind, file: string): string => {
    if (kind === stories) return file.startsWith('src/') ? 'both' : 'queue';
    if (kind === serverStories && queue.files.includes(file))
      return core.files.includes(file) ? 'both' : 'queue';
    return isQueued(kind, file) ? 'queue' : 'core';
  };
  const lineOf = (kind: Kind, file: string): string =>
    `${changes ? placeOf(kind, file) : 'run'}\t${secondsOf(kind, [file])}\t${labelOf(kind)}\t${file}\n`;
  return [...selection.files].flatMap(([kind, files]) => files.map((file) => lineOf(kind, file))).join('');
}

function runJobs(jobs: readonly Job[]): Promise<void> {
  return withProgress(jobs, processes);
}

function refuse(reason: string, failures: number): never {
  process.stderr.write(`${reason}\n`);
  process.stdout.write(`0 passed, ${failures} failed\n`);
  process.exit(2);
}

/** The checks, the stories on the embedded database, and the files that never wait in the queue. Answers the stories' log, if whole. */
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
  const others = [...selected].filter(([kind]) => kind.name !== 'stories');
  await runJobs(
    longestFirst([
      ...example,
      ...storyJobs.map((job) => ({ ...job, needs: example })),
      ...checkJobs(),
      ...others.flatMap(([kind, files]) =>
        jobsOf(
          kind,
          files.filter((file) => !runsLater(kind, file)),
        ),
      ),
    ]),
  );
  return isLogged ? saveStoryLog(lines, sources, done) : null;
}

function runsLater(kind: Kind, file: string): boolean {
  return changes ? isQueued(kind, file) : kind.queued === true;
}

function checkJobs(): Job[] {
  const isWholeRest = args.includes('--rest') && namesNothing() && !focus.name && (shard?.index ?? 1) === 1;
  const checks = [
    ...(selection.checks ? quickChecks : []),
    ...((selection.checks && !isQuickRun) || isWholeRest ? otherChecks : []),
  ];
  return checks.map((check) => checkJob(check, (run) => runs.push(run)));
}

/** Without a deadline: the stories on the server with the leak tests, and the other kinds. */
function runLaterTests(log: readonly LoggedStory[] | null): Promise<void> {
  const plan = { probedBy: log ? firstSenders(log) : undefined };
  const probing = jobsOf(serverStories, selected.get(serverStories) ?? [], plan);
  const others = [...selected].flatMap(([kind, files]) => (kind.queued ? jobsOf(kind, files) : []));
  return runJobs(longestFirst([...probing, ...writeLeakJobs(probing), ...others]));
}

/** The rest of the core, which is the leak tests with the stories that they need, then the queue. */
async function runUntilDeadline(changed: Changes): Promise<void> {
  const onServer = selected.get(serverStories) ?? [];
  const { core, queue } = divideStories(onServer, recordedSenders, readStoryLog() ?? []);
  const probing = jobsOf(serverStories, core.files, core.plan);
  const isProbed = server !== null && selected.has(writeLeaks);
  const searching = isProbed ? searchJobs(queue.files, probing) : [];
  const coreJobs = [...probing, ...searching, ...writeLeakJobs([...probing, ...searching])];
  const endCore = async (): Promise<void> => {
    const started = Number(process.env['TOTEM_TEST_STARTED']) * 1000 || performance.timeOrigin;
    const note = `CORE ended after ${((Date.now() - started) / 60_000).toFixed(1)} minutes`;
    process.stdout.write(`${note}\n`);
    notes.push(note);
    if (isProbed) writeSenders(onServer);
  };
  await runJobs([...coreJobs, { seconds: 0, needs: coreJobs, run: endCore }, ...queueJobs(queue, changed)]);
}

/** If the core's stories passed but left a route untried, the record is outdated: the other stories may send its form. */
function searchJobs(files: readonly string[], needs: readonly Job[]): Job[] {
  const search = async (group: readonly string[]): Promise<void> => {
    const tried = readTriedForms(probesFile);
    const untried = untriedRoutes(tried);
    if (untried.length === 0 || runs.some((run) => run.failures.length > 0)) return;
    process.stdout.write(`No story of the core posted to ${untried.join(', ')}. Trying the others.\n`);
    const { senders: probedBy } = sendersOf([], tried);
    await processJob(serverStories, 'stories, for untried forms', group, { probedBy }).run();
  };
  return split(files, processes, (file) => secondsOf(serverStories, [file])).map((group) => ({
    seconds: 0,
    needs,
    run: () => search(group),
  }));
}

function writeLeakJobs(needs: readonly Job[]): Job[] {
  return jobsOf(writeLeaks, selected.get(writeLeaks) ?? []).map((job) => ({ ...job, needs }));
}

function queueJobs(onServer: PlannedFiles, changed: Changes): Job[] {
  const queuedOf = (kind: Kind): PlannedFiles => {
    if (kind === serverStories) return onServer;
    if (kind === stories) return { files: repeatedLater, plan: { first: 'except' } };
    return { files: (selected.get(kind) ?? []).filter((file) => isQueued(kind, file)), plan: {} };
  };
  const items = [...selected.keys()].flatMap((kind) => queuedOf(kind).files.map((file) => ({ kind, file })));
  process.stdout.write(
    `The queue is ordered for ${changed.files.length} changed files and commit ${changed.commit}.\n`,
  );
  const groups = gathered(
    inQueueOrder(items, changed),
    ({ kind }) => !kind.apart && kind,
    ({ kind, file }) => secondsOf(kind, [file]),
    secondsOfGroup,
  );
  return groups.flatMap((group) => {
    const kind = group[0]?.kind;
    return kind ? queuedJob(kind, group.map(({ file }) => file).sort(), queuedOf(kind).plan) : [];
  });
}

/** Runs the files if, when their turn comes, their recorded time ends before the deadline. */
function queuedJob(kind: Kind, files: readonly string[], plan: Plan): Job {
  const title = kind.apart ? files.join() : `${labelOf(kind)}, from the queue`;
  const stop = AbortSignal.timeout(Math.max(0, deadline - Date.now()) + overtimeMs);
  const job = processJob({ ...kind, probes: false }, title, files, plan, {}, stop);
  const leaveOut = async (): Promise<void> => {
    runs.push({ label: labelOf(kind), seconds: 0, passed: 0, skipped: 0, failures: [], leftOut: files });
  };
  return { ...job, run: () => (Date.now() + job.seconds * 1000 < deadline ? job.run() : leaveOut()) };
}

/** A file that failed, or that a dead process did not finish, may have other forms: it is not recorded. */
function writeSenders(files: readonly string[]): void {
  const own = runs.filter((run) => run.label === labelOf(serverStories));
  const failed = own.flatMap((run) => run.failures.map(({ file }) => file));
  if (failed.some((file) => !files.includes(file))) return;
  const senders = sendersOf(
    files.filter((file) => !failed.includes(file)),
    readTriedForms(probesFile),
  );
  mkdirSync(resultsFolder, { recursive: true });
  writeFileSync(join(resultsFolder, 'form-senders.json'), `${JSON.stringify(senders, null, 2)}\n`);
}

/** A file that ran in part, or failed, gets no time. */
function writeResults(): void {
  for (const { label, leftOut = [], failures } of runs)
    for (const file of [...leftOut, ...failures.map((one) => one.file)]) delete timings[label]?.[file];
  if (isQuickRun) delete timings[labelOf(stories)];
  writeTimings(resultsFolder, focus.name ? {} : mergeTimings(earlierTimings, timings));
  const leftOut = [...new Set(runs.flatMap((run) => run.leftOut ?? []))].sort();
  writeFileSync(join(root, leftOutList), leftOut.map((line) => `${line}\n`).join(''));
}

function secondsOf(kind: Kind, files: readonly string[]): number {
  return files.reduce((sum, file) => sum + recordedSeconds(labelOf(kind), file), 0);
}

function jobsOf(
  kind: Kind,
  files: readonly string[],
  plan: Plan = {},
  env: Record<string, string> = {},
): Job[] {
  if (files.length === 0) return [];
  if (kind === nodeAlone) {
    const whole = files.filter((file) => !isSkippedByHelpers(file));
    return [processJob(kind, labelOf(kind), files, { first: 'only', whole }, nodeAloneVariables(scratch))];
  }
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
  stop?: AbortSignal,
): Job {
  if (kind.server === 'required' && !server) return skipJob(kind, files, 'no PostgreSQL server');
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
      runTests(kind, title, files, { plan, env, onProgress, stop }).catch((error: unknown) => {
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
  const isLong = ['stories', 'rules', nodeAlone.name].includes(kind.name);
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
      ...(usesProbes(kind) ? { TOTEM_TEST_PROBES: probesFile } : {}),
    },
  });
  const label = labelOf(kind);
  const setUpSeconds = Object.values(times).reduce((rest, own) => rest - own, seconds);
  const own = Object.entries(times).map(([file, spent]) => [
    file,
    // The stories of a file may run in two parts.
    kind.apart ? [spent, setUpSeconds] : [spent + (timings[label]?.[file]?.[0] ?? 0)],
  ]);
  timings[label] = { ...timings[label], ...Object.fromEntries(own) };
  runs.push({ label, seconds, setUpSeconds, ...result });
}
