// `run.ts [--all|--rest] [KIND|PATH...]`: runs the selected checks and tests, two processes at a time, then prints the real counts.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromiumPath } from './browser/chromium-path.ts';
import { startApp } from './browser/start-app.ts';
import { withoutPdftotext } from './harness/pdf-text.ts';
import { type Kind, kindNames, root, select, split, stories, withoutServer, writeLeaks } from './kinds.ts';
import { inPool, type Job, processesAtOnce } from './pool.ts';
import { analyze, freshDatabase, type PostgresServer, postgresServer } from './postgres/server.ts';
import { installDebian } from './programs.ts';
import { type Run, readResult, summary } from './summary.ts';
import { withoutWasmInlining } from './v8-flags.ts';

/** Run before any test; each counts as one. Scripts are named from `node_modules`. */
const checks = [
  { label: 'types (tsc)', script: 'typescript/bin/tsc', args: ['-p', 'tsconfig.json'] },
  { label: 'lint (Biome)', script: '@biomejs/biome/bin/biome', args: ['check', '.'] },
  { label: 'unused code (Knip)', script: 'knip/bin/knip.js', args: [] },
] as const;

/** Each process of stories loads its own databases, which takes longer than a few files do. */
const storyFilesWorthSplitting = 30;
// npm runs scripts from the root, and tells where it was called.
const selection = select(process.argv.slice(2), process.env['INIT_CWD'] ?? process.cwd());
if (selection.unmatched.length > 0) {
  process.stderr.write(
    `No test matches ${selection.unmatched.join(', ')}. Give a test file, a folder, or one of: ${kindNames.join(', ')}.\n`,
  );
  process.stdout.write(`0 passed, ${selection.unmatched.length} failed\n`);
  process.exit(2);
}
const kinds = [...selection.files.keys()];
const scratch = mkdtempSync(join(tmpdir(), 'totem-test-'));
const prepared = new Map<boolean, Promise<Record<string, string>>>();
const runs: Run[] = [];

const checkJobs: Job[] = selection.checks ? checks.map((check) => ({ run: () => runCheck(check) })) : [];
if (selection.checks && kinds.includes(stories)) checkJobs.unshift({ run: prepareTemplate });
// Found once, so that two test files never install it at the same time.
if (kinds.some((kind) => kind.browser)) process.stdout.write(`Chromium for the tests: ${findChromium()}\n`);
if (withoutPdftotext && selection.checks && kinds.includes(stories)) installDebian(['poppler-utils']);
const needsServer = kinds.some((kind) => kind.server);
const server = needsServer ? await postgresServer({ tuned: true }) : null;
if (needsServer)
  process.stdout.write(`PostgreSQL server for the tests: ${server?.version.split(' on ')[0] ?? 'none'}\n`);
const selected = server ? selection.files : withoutServer(selection.files);
try {
  await inPool([...checkJobs, ...[...selected.keys()].filter((kind) => kind !== writeLeaks).flatMap(jobsOf)]);
  await inPool(jobsOf(writeLeaks));
} finally {
  await server?.stop();
  rmSync(scratch, { recursive: true, force: true });
}
const { text, succeeded } = summary(runs);
process.stdout.write(text);
process.exitCode = succeeded ? 0 : 1;

/** Without a browser, the files that need one fail and the others still run. */
function findChromium(): string {
  try {
    return chromiumPath();
  } catch (error) {
    return String(error);
  }
}

function jobsOf(kind: Kind): Job[] {
  const files = selected.get(kind) ?? [];
  if (files.length === 0) return [];
  if (kind.server === 'required' && !server) return [{ run: async () => skipFiles(kind, files.length) }];
  const job = (title: string, group: readonly string[]): Job => ({
    browser: kind.browser === true,
    run: () => runTests(kind, title, group),
  });
  if (kind.apart) return files.map((file) => job(file, [file]));
  // One process records the probes, so that each form is tried once.
  if (kind === stories && files.length >= storyFilesWorthSplitting && !usesProbes(kind))
    return split(files, processesAtOnce).map((group, index) =>
      job(`stories ${index + 1} of ${processesAtOnce}`, group),
    );
  return [job(kind.label ?? kind.name, files)];
}

/** Probes are quicker on a server; the embedded database takes them when there is none. */
function usesProbes(kind: Kind): boolean {
  return selected.has(writeLeaks) && (kind.probes === true || (kind === stories && !server));
}

function skipFiles({ name, label = name }: Kind, skipped: number): void {
  process.stdout.write(`skipped: ${skipped} files of ${label} (no PostgreSQL server)\n`);
  runs.push({ label, seconds: 0, passed: 0, skipped, failures: [] });
}

async function serverVariables(kind: Kind): Promise<Record<string, string>> {
  if (needsServer && !server) return { TOTEM_TEST_NO_SERVER: '1' };
  if (!server || !kind.server) return {};
  return {
    TEST_DATABASE_URL: server.url,
    ...(kind.server === 'required' ? { TOTEM_TEST_SERVER: await freshDatabase(server) } : {}),
  };
}

/** Names a data folder, and perhaps a database, on which the program was started once with its example, and asked to end. */
function preparedVariables(kind: Kind): Promise<Record<string, string>> {
  const on = kind.preparedOnServer ? server : null;
  const variables = prepared.get(on !== null) ?? prepare(on);
  prepared.set(on !== null, variables);
  return variables;
}

async function prepare(on: PostgresServer | null): Promise<Record<string, string>> {
  const dataFolder = mkdtempSync(join(scratch, 'prepared-'));
  const database = on && (await freshDatabase(on));
  const app = await startApp({ dataFolder, env: database ? { DATABASE_URL: database } : {} });
  await app.stop();
  if (!database) return { TOTEM_TEST_PREPARED: dataFolder };
  await analyze(database);
  return {
    TOTEM_TEST_PREPARED: dataFolder,
    TOTEM_TEST_PREPARED_DATABASE: new URL(database).pathname.slice(1),
  };
}

/** Made beside the checks: otherwise each process of stories migrates its own. They report a migration that fails. */
async function prepareTemplate(): Promise<void> {
  const { preparedArchive } = await import('./harness/test-database.ts');
  await preparedArchive().catch(() => {});
}

async function runCheck({ label, script, args }: (typeof checks)[number]): Promise<void> {
  const { code, seconds } = await runNode(label, [join(root, 'node_modules', script), ...args], {});
  runs.push({
    label,
    seconds,
    passed: code === 0 ? 1 : 0,
    skipped: 0,
    failures: code === 0 ? [] : [{ file: label, name: `exit code ${code}` }],
  });
}

async function runTests(kind: Kind, title: string, files: readonly string[]): Promise<void> {
  const counted = join(scratch, `${title.replace(/\W+/g, '-')}.json`);
  const { code, seconds } = await runNode(
    title,
    [
      // Pages are short-lived garbage: a larger young generation means fewer collections.
      '--max-semi-space-size=128',
      ...withoutWasmInlining,
      '--import',
      './bin/types.mjs',
      ...(!kind.tracked
        ? ['test/run-untracked.ts', counted]
        : [
            '--test',
            '--test-isolation=none',
            '--test-concurrency=1',
            '--test-timeout=600000',
            '--test-reporter=./test/quiet-reporter.ts',
            '--test-reporter-destination=stdout',
            '--test-reporter=./test/count-reporter.ts',
            `--test-reporter-destination=${counted}`,
          ]),
      ...files,
    ],
    {
      ...(await serverVariables(kind)),
      ...(kind.prepared ? await preparedVariables(kind) : {}),
      ...(usesProbes(kind) ? { TOTEM_TEST_PROBES: join(scratch, 'probes.jsonl') } : {}),
    },
  );
  runs.push({ label: kind.label ?? kind.name, seconds, ...readResult(counted, { title, files, code }) });
}

/** Prints a process's output at its end, so that two of them never mix their lines. */
async function runNode(
  title: string,
  args: readonly string[],
  env: Record<string, string>,
): Promise<{ code: number; seconds: number }> {
  const started = performance.now();
  const child = spawn(process.execPath, args, {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => output.push(chunk));
  const progress = setInterval(() => process.stdout.write(`still running: ${title}\n`), 60_000);
  const code = await new Promise<number>((resolve) => child.on('close', (status) => resolve(status ?? 1)));
  clearInterval(progress);
  const seconds = (performance.now() - started) / 1000;
  process.stdout.write(`── ${title} (${seconds.toFixed(1)} s) ──\n${Buffer.concat(output)}`);
  return { code, seconds };
}
