// `npm test`: the static checks, every kind of test, on every database that can be had, then the real counts.
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { glob } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { startApp } from './browser/start-app.ts';
import { freshDatabase, type PostgresServer, postgresServer } from './postgres/server.ts';

interface Kind {
  readonly name: string;
  readonly files: readonly string[];
  /** What the counts call it, where two runs have one name. */
  readonly label?: string;
  /** Needs a server, or says that there is none. */
  readonly serverOnly?: boolean;
  /** Each file in its own process: they start the program, or stop it. */
  readonly apart?: boolean;
  /** Its files start the program with the example: on copies of a data folder made once, first start and all. */
  readonly prepared?: boolean;
  /** Records or reads the write probes (test/write-leaks/README.md). */
  readonly probes?: boolean;
}

interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

/** Run before any test; each counts as one. Scripts are named from `node_modules`. */
const checks = [
  { label: 'types (tsc)', script: 'typescript/bin/tsc', args: ['-p', 'tsconfig.json'] },
  { label: 'lint (Biome)', script: '@biomejs/biome/bin/biome', args: ['check', '.'] },
  { label: 'unused code (Knip)', script: 'knip/bin/knip.js', args: [] },
] as const;

const stories: Kind = { name: 'stories', files: ['src/**/*.story.test.ts', 'test/stories/*.test.ts'] };

/** In the order they start: the long runs first, so that the short files fill both cores to the end. */
const kinds: readonly Kind[] = [
  { name: 'house', files: ['test/house/*.test.ts'] },
  { name: 'rules', files: ['src/**/*.test.ts'] },
  stories,
  { ...stories, label: 'stories (PostgreSQL server)', serverOnly: true, probes: true },
  { name: 'races', files: ['test/races/*.test.ts'], serverOnly: true },
  { name: 'crash', files: ['test/crash/*.test.ts'], apart: true, prepared: true },
  { name: 'journey', files: ['test/journey/*.test.ts'], apart: true },
  { name: 'browser', files: ['test/browser/*.test.ts'], apart: true, prepared: true },
  { name: 'upgrade', files: ['test/upgrade/*.test.ts'] },
  { name: 'commands', files: ['test/commands/*.test.ts'], apart: true },
];

/** Last: it judges what the stories recorded. */
const writeLeaks: Kind = {
  name: 'stories',
  label: 'write leaks',
  files: ['test/write-leaks/*.test.ts'],
  probes: true,
};

const processesAtOnce = 2;
const root = fileURLToPath(new URL('../', import.meta.url));
const wanted = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), 'totem-test-'));
let prepared: Promise<string> | null = null;
const runs: { label: string; counts: Counts; seconds: number }[] = [];

if (isWanted({ name: 'checks' })) await inPool(checks.map((check) => () => runCheck(check)));
const needsServer = kinds.some((kind) => isWanted(kind) && (kind.serverOnly || kind.name === 'crash'));
const server = needsServer ? await postgresServer() : null;
if (needsServer)
  process.stdout.write(`PostgreSQL server for the tests: ${server?.version.split(' on ')[0] ?? 'none'}\n`);
try {
  await inPool((await Promise.all(kinds.map(jobsOf))).flat());
  await inPool(await jobsOf(writeLeaks));
} finally {
  await server?.stop();
  rmSync(scratch, { recursive: true, force: true });
}
report();

type Job = () => Promise<void>;

function isWanted({ name }: Pick<Kind, 'name'>): boolean {
  return wanted.length === 0 || wanted.includes(name);
}

async function inPool(jobs: readonly Job[]): Promise<void> {
  const queue = jobs.values();
  await Promise.all(
    Array.from({ length: processesAtOnce }, async () => {
      for (const job of queue) await job();
    }),
  );
}

async function jobsOf(kind: Kind): Promise<Job[]> {
  const files = isWanted(kind) && (server || !kind.serverOnly) ? await filesOf(kind) : [];
  if (files.length === 0) return [];
  return kind.apart ? files.map((file) => () => runTests(kind, [file])) : [() => runTests(kind, files)];
}

async function onServer(server: PostgresServer): Promise<Record<string, string>> {
  return {
    TOTEM_TEST_SERVER: await freshDatabase(server),
    TOTEM_TEST_SERVER_EXAMPLE: await freshDatabase(server),
    TEST_DATABASE_URL: server.url,
  };
}

/** A data folder in which the program was started once with its example, and asked to end. */
function preparedFolder(): Promise<string> {
  prepared ??= prepare();
  return prepared;
}

async function prepare(): Promise<string> {
  const dataFolder = join(scratch, 'prepared');
  const app = await startApp({ dataFolder });
  await app.stop();
  return dataFolder;
}

async function filesOf(kind: Kind): Promise<string[]> {
  const found: string[] = [];
  for await (const file of glob([...kind.files], { cwd: root })) found.push(file);
  // The generated leak tests are long and check rights, not drivers: one database is enough.
  if (kind === stories && server) return found.filter((file) => !file.endsWith('leaks.test.ts')).sort();
  return found.filter((file) => kind.name !== 'rules' || !file.endsWith('.story.test.ts')).sort();
}

async function runCheck({ label, script, args }: (typeof checks)[number]): Promise<void> {
  const { code, seconds } = await runNode(label, [join(root, 'node_modules', script), ...args], {});
  runs.push({
    label,
    seconds,
    counts: { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, skipped: 0 },
  });
}

async function runTests(kind: Kind, files: readonly string[]): Promise<void> {
  const label = kind.label ?? kind.name;
  const title = kind.apart ? files.join() : label;
  const counted = join(scratch, `${title.replace(/\W+/g, '-')}.json`);
  const { code, seconds } = await runNode(
    title,
    [
      // Pages are short-lived garbage: a larger young generation means fewer collections.
      '--max-semi-space-size=128',
      '--import',
      './bin/types.mjs',
      '--test',
      `--test-isolation=${kind.apart ? 'process' : 'none'}`,
      '--test-concurrency=1',
      '--test-timeout=600000',
      '--test-reporter=./test/quiet-reporter.ts',
      '--test-reporter-destination=stdout',
      '--test-reporter=./test/count-reporter.ts',
      `--test-reporter-destination=${counted}`,
      ...files,
    ],
    {
      ...(kind.serverOnly && server ? await onServer(server) : {}),
      ...(kind.prepared ? { TOTEM_TEST_PREPARED: await preparedFolder() } : {}),
      // Probes are quicker on a server; the embedded database takes them when there is none.
      ...(kind.probes || (kind === stories && !server)
        ? { TOTEM_TEST_PROBES: join(scratch, 'probes.jsonl') }
        : {}),
    },
  );
  runs.push({ label, seconds, counts: countsOf(counted, code) });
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

/** The runner's own counts; a run that died before writing them is one failure, never a silence. */
function countsOf(file: string, code: number): Counts {
  try {
    const counts = JSON.parse(readFileSync(file, 'utf8')) as Counts;
    if (code !== 0 && counts.failed === 0) counts.failed = 1;
    return counts;
  } catch {
    return { passed: 0, failed: 1, skipped: 0 };
  }
}

function report(): void {
  process.stdout.write('\n');
  const total = (key: keyof Counts, among = runs): number =>
    among.reduce((sum, run) => sum + run.counts[key], 0);
  for (const [label, own] of Map.groupBy(runs, (run) => run.label)) {
    const counts = (['passed', 'failed', 'skipped'] as const).map(
      (key) => `${String(total(key, own)).padStart(5)} ${key}`,
    );
    const seconds = own.reduce((sum, run) => sum + run.seconds, 0);
    process.stdout.write(`${label.padEnd(30)} ${counts.join('')}  ${seconds.toFixed(1)} s\n`);
  }
  const skipped = total('skipped');
  process.stdout.write(
    `${total('passed')} passed, ${total('failed')} failed${skipped ? `, ${skipped} skipped` : ''}\n`,
  );
  process.exitCode = total('failed') === 0 && total('passed') > 0 ? 0 : 1;
}
