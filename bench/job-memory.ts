// Peak memory of each long job in the built program, at a share of its limit.
// Options: SHARES (0.1,1); JOBS (all, or names from job-memory-jobs.ts); HOMES (PostgreSQL, or embedded, or both);
// HEAP, in MB, for another size of host. JOBS=page runs only the pages, after the two imports that they need.
// With TOTEM_BENCH_BASELINE, another installed checkout, the JOBS run there and here in turns, ROUNDS times (1), on PostgreSQL.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadExpected } from '#journal/definitions.queries.ts';
import { analyze, freshDatabase, type PostgresServer, postgresServer } from '../test/postgres/server.ts';
import { chosenJobs } from './job-memory-jobs.ts';
import { heapMegabytes, type MeasuredJob, MeasuredSite, type Measures } from './job-memory-site.ts';

type Say = (line: string) => void;

const shares = (process.env['SHARES'] ?? '0.1,1').split(',').map(Number);
const homes = (process.env['HOMES'] ?? 'PostgreSQL').split(',');
const names = process.env['JOBS']?.split(',');
const baseline = process.env['TOTEM_BENCH_BASELINE'];
const heads = [
  'Job',
  'Size',
  'Resident before',
  'Peak',
  'Time',
  'Processor',
  'Slowest request',
  'Slowest sign-in',
];

/** The jobs of one share run in turn, in one process and on one database. */
export async function benchJobMemory(say: Say): Promise<void> {
  if (process.platform !== 'linux') return say('job-memory: measured on Linux only');
  // As the package and `npm run build` do. Otherwise the first verification would start a scratch database.
  await loadExpected();
  if (homes.includes('embedded'))
    for (const share of shares)
      await measureShare(say, `Embedded, a heap of ${heapMegabytes.embedded} MB`, share, null);
  if (!homes.includes('PostgreSQL')) return;
  const server = await postgresServer();
  if (!server) return say('job-memory: needs a PostgreSQL server');
  const title = `${server.version.split(' ', 2).join(' ')}, a heap of ${heapMegabytes.server} MB`;
  try {
    for (const share of shares)
      if (baseline && names) await compareShare(say, title, share, server, baseline);
      else await measureShare(say, title, share, await freshDatabase(server));
  } finally {
    await server.stop();
  }
}

async function measureShare(
  say: Say,
  title: string,
  share: number,
  databaseUrl: string | null,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-job-memory-'));
  try {
    const site = await MeasuredSite.setUp(folder, databaseUrl);
    await measureJobs(say, `${title}, ${share} of each limit`, site, chosenJobs(share, names));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The baseline runs the imports once, because it could not open a later format. Each side then starts on a copy. */
async function compareShare(
  say: Say,
  title: string,
  share: number,
  server: PostgresServer,
  other: string,
): Promise<void> {
  const jobs = chosenJobs(share, names);
  const imports = jobs.filter(({ name }) => jobs.some(({ needs }) => needs.includes(name)));
  const compared = jobs.filter((job) => !imports.includes(job));
  const [folder, filled] = [mkdtempSync(join(tmpdir(), 'totem-job-memory-')), await freshDatabase(server)];
  try {
    const first = await MeasuredSite.setUp(folder, filled, other);
    await measureJobs(say, `${title}, ${share} of each limit, filled by the baseline`, first, imports);
    await analyze(filled);
    for (let round = 1; round <= Number(process.env['ROUNDS'] ?? 1); round += 1)
      for (const cwd of [other, undefined]) {
        const copy = await freshDatabase(server, new URL(filled).pathname.slice(1));
        // Apart, since it may build the program.
        execFileSync(process.execPath, ['bin/totem.mjs', 'migrate', '--data', folder], {
          cwd,
          env: { DATABASE_URL: copy },
          stdio: 'ignore',
        });
        const site = new MeasuredSite(folder, copy, first.cookie, cwd);
        await measureJobs(say, `${cwd ? 'The baseline' : 'This checkout'}, round ${round}`, site, compared);
      }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureJobs(
  say: Say,
  title: string,
  site: MeasuredSite,
  jobs: readonly MeasuredJob[],
): Promise<void> {
  say(`\n${title}\n| ${heads.join(' | ')} |\n${'|---'.repeat(heads.length)}|`);
  const failed = new Set<string>();
  try {
    for (const job of jobs) {
      const missing = job.needs.find((name) => failed.has(name));
      const result = missing ? `Not run: it needs ${missing}` : await site.measure(job);
      if (typeof result === 'string') failed.add(job.name);
      say(
        `| ${[job.name, job.size, ...(typeof result === 'string' ? [result] : cellsOf(result))].join(' | ')} |`,
      );
    }
  } finally {
    await site.stop();
  }
}

function cellsOf({ before, peak, ms, processorMs, requestMs, signInMs }: Measures): string[] {
  return [
    ...[before, peak].map((megabytes) => `${megabytes.toFixed(0)} MB`),
    ...[ms, processorMs, requestMs, signInMs].map((time) => `${(time / 1000).toFixed(1)} s`),
  ];
}
