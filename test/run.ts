// `run.ts [--all|--rest] [--name TEXT] [--debug] [--list] [KIND|PATH...]`: prepares what the selected tests need,
// runs them under Node's test runner, one process for each core, and prints the counts.
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { findOrInstallBrowser, noBrowser } from './browser/chromium-path.ts';
import { withoutPdftotext } from './harness/pdf-text.ts';
import { commitSeed } from './harness/seeds.ts';
import { embedded, type Kind, nodeAlone, root, rules, stories, writeLeaks } from './kinds.ts';
import { nodeAloneVariables } from './node-alone.ts';
import { postgresServer } from './postgres/server.ts';
import { variablesFor } from './prepared.ts';
import { installDebian } from './programs.ts';
import { filesWithText, type Selected, select } from './selection.ts';
import { type Result, type Run, summary } from './summary.ts';
import { bundleTests, runTestFiles } from './test-process.ts';
import { fewerCollections, keepFreedMemory } from './v8-flags.ts';

/** The files of one process. */
interface Group {
  readonly kind: Kind;
  readonly files: readonly string[];
}

/** A process of stories, with its embedded databases. */
const bytesPerProcess = 2.5 * 2 ** 30;
/** Fewer files are not worth loading the program twice. */
const filesWorthSplitting = 8;

const flag = { type: 'boolean' } as const;
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { all: flag, rest: flag, list: flag, debug: flag, name: { type: 'string' } },
});
const selected = selectOrRefuse();
if (options.list) {
  const lines = selected.map(({ kind, file }) => `${kind.name}\t${file}\n`);
  await new Promise((resolve) => process.stdout.write(lines.join(''), resolve));
  process.exit(0);
}

const isCi = !['', 'false', '0'].includes(process.env['CI'] ?? '');
const wanted = options.debug ? 1 : Number(process.env['TOTEM_TEST_PROCESSES']) || availableParallelism();
const processes = Math.max(1, Math.min(wanted, Math.floor(totalmem() / bytesPerProcess)));
const has = (isWanted: (kind: Kind) => unknown): boolean => selected.some(({ kind }) => isWanted(kind));
const isProbed = has((kind) => kind === writeLeaks);
const checksForms = selected.some(({ file }) => file === 'test/write-leaks/forms.test.ts');
const seed = options.all && !process.env['TOTEM_TEST_SEED'] ? commitSeed(root) : null;
if (seed !== null) {
  process.env['TOTEM_TEST_COMMIT_SEED'] = String(seed);
  process.stdout.write(
    `Property tests also play this commit's seed. To repeat it: TOTEM_TEST_SEED=${seed}\n`,
  );
}

const build = await bundleTests([...new Set(selected.map(({ file }) => file))]).catch(() =>
  refuse('The tests could not be built.'),
);
// Found once, so that two test files never install it at the same time.
const browser = has((kind) => kind.browser) ? findOrInstallBrowser(isCi) : undefined;
if (withoutPdftotext && positionals.length === 0) installDebian(['poppler-utils']);
const server = has((kind) => kind.server) ? await postgresServer({ tuned: true }) : null;
if (has((kind) => kind.server) && !server) process.env['TOTEM_TEST_NO_SERVER'] = '1';
const scratch = mkdtempSync(join(tmpdir(), 'totem-test-'));
const runs: Run[] = [];
const storyRuns: Promise<unknown>[] = [];
try {
  const waiting = groupsOf(selected).values();
  const runInTurn = async (): Promise<void> => {
    for (const group of waiting) {
      const run = runGroup(group);
      if (group.kind === stories) storyRuns.push(run);
      runs.push(await run);
    }
  };
  await Promise.all(Array.from({ length: processes }, runInTurn));
} finally {
  await server?.stop();
  rmSync(scratch, { recursive: true, force: true });
}
if (options.name && runs.every((run) => run.passed + run.skipped + run.failures.length === 0))
  refuse(`No test of these files has "${options.name}" in its name.`);
const { text, succeeded } = summary(runs);
process.stdout.write(text);
process.exitCode = succeeded ? 0 : 1;

function selectOrRefuse(): Selected[] {
  const { all, rest, name } = options;
  const names = name && positionals.length === 0 ? filesWithText(name) : positionals;
  if (name && names.length === 0) refuse(`No test file contains "${name}".`);
  try {
    // npm runs scripts from the root, and tells where it was called.
    return select(all ? 'all' : rest ? 'rest' : 'quick', names, process.env['INIT_CWD'] ?? process.cwd());
  } catch (error) {
    return refuse((error as Error).message);
  }
}

function refuse(reason: string): never {
  process.stderr.write(`${reason}\n`);
  process.stdout.write('0 passed, 1 failed\n');
  process.exit(2);
}

function groupsOf(tests: readonly Selected[]): Group[] {
  return [...Map.groupBy(tests, ({ kind }) => kind)].flatMap(([kind, own]) => {
    const isSplit = kind.split && own.length >= filesWorthSplitting;
    // Node's runner ends a process at its first file that has no test of the wanted name.
    const count = kind.apart || options.name ? own.length : isSplit ? processes : 1;
    const parts = Map.groupBy(own, (_, index) => index % count).values();
    return [...parts].map((part) => ({ kind, files: part.map(({ file }) => file) }));
  });
}

async function runGroup({ kind, files }: Group): Promise<Run> {
  const skipped = { kind: kind.name, seconds: 0, passed: 0, skipped: files.length, failures: [] };
  if (kind.server === 'required' && !server) return { ...skipped, skipReason: 'no PostgreSQL server' };
  // In CI the files run, and fail.
  if (kind.browser && !browser && !isCi) return { ...skipped, skipReason: noBrowser };
  if (kind === writeLeaks) await Promise.all(storyRuns);
  const started = performance.now();
  // The example may fail to load: the other kinds still run, and the summary names the cause.
  const result = await prepareAndRun(kind, files).catch((error: unknown) => {
    const reason = String(error).replace(/\s+/g, ' ').slice(-400);
    return { passed: 0, skipped: 0, failures: [{ file: files[0] ?? '', name: 'not prepared', reason }] };
  });
  return { kind: kind.name, seconds: (performance.now() - started) / 1000, ...result };
}

async function prepareAndRun(kind: Kind, files: readonly string[]): Promise<Result> {
  const isLong = [stories, embedded, rules, nodeAlone].includes(kind);
  return runTestFiles(build, files, {
    name: options.name,
    nodeOptions: [...(isLong ? fewerCollections : []), ...(options.debug ? ['--inspect-brk'] : [])],
    env: {
      ...(isLong && keepFreedMemory),
      ...(kind === nodeAlone && nodeAloneVariables(scratch)),
      ...(isProbed && [stories, writeLeaks].includes(kind) && { TOTEM_TEST_PROBES: join(scratch, 'probes') }),
      ...(checksForms && { TOTEM_TEST_FORM_CHECKS: '1' }),
      ...(await variablesFor(kind, server, scratch)),
    },
  });
}
