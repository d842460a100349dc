// The same import in Totem and Directus, on one PostgreSQL server. Options: ROWS (2000,20000), ROUNDS (3), and those of peer.ts
// for Directus.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { companiesFile, fileColumns, importSizes } from './import-file.ts';
import { exportCompanies, importCompanies, startTotem } from './import-totem.ts';
import { median } from './load.ts';
import { directusVersion, findNode22, installDirectus, prepareDirectus } from './peer-directus.ts';
import { setUp } from './peer-totem.ts';

const rounds = Number(process.env['ROUNDS'] ?? 3);

const table = [
  `create table imported (id serial primary key, ${fileColumns.map(([, name]) => `"${name}" text`).join(', ')})`,
  ...['name', 'siren', 'kind', 'commune', 'sector'].map((name) => `create index on imported (${name})`),
].join('; ');

/**
 * Totem's import beside Directus's, on one PostgreSQL server: medians of rounds in which they take turns, each on a new database.
 * Variables: ROWS, ROUNDS, and those of the peer benchmark.
 */
export async function benchImportPeer(say: (line: string) => void): Promise<void> {
  if (process.platform !== 'linux') return say('import-peer: measured on Linux only');
  const server = await postgresServer();
  if (!server) return say('import-peer: needs a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-import-peer-'));
  try {
    const kept = resolve(process.env['TOTEM_BENCH_PEER'] ?? folder);
    mkdirSync(kept, { recursive: true });
    const node = findNode22(kept);
    const home = installDirectus(kept, node);
    say(`Directus ${directusVersion} on Node 22, ${server.version.split(' ', 2).join(' ')}`);
    say('| Rows | Totem, from upload to done | Directus | Totem ÷ Directus | In each round |');
    say('|---|---|---|---|---|');
    for (const count of importSizes) {
      const ours: number[] = [];
      const theirs: number[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const data = join(folder, `${count}-${round}`);
        ours.push(await timeTotem(data, await freshDatabase(server), count));
        theirs.push(await timeDirectus({ node, home, databaseUrl: await freshDatabase(server) }, count));
      }
      say(lineOf(count, ours, theirs));
    }
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

function lineOf(count: number, ours: readonly number[], theirs: readonly number[]): string {
  const times = [ours, theirs].map((all) => `${median(all).toFixed(0)} ms`);
  const ratios = ours.map((ms, round) => (ms / (theirs[round] ?? Number.NaN)).toFixed(2));
  return `| ${[count, ...times, (median(ours) / median(theirs)).toFixed(2), ratios.join(', ')].join(' | ')} |`;
}

async function timeTotem(folder: string, databaseUrl: string, count: number): Promise<number> {
  const program = await startTotem(process.execPath, folder, { DATABASE_URL: databaseUrl });
  try {
    const cookie = await setUp(program);
    const { total } = await importCompanies(program, cookie, count);
    await exportCompanies(program, cookie, count);
    return total;
  } finally {
    await program.stop();
  }
}

async function timeDirectus(place: Parameters<typeof prepareDirectus>[0], count: number): Promise<number> {
  const start = await prepareDirectus(place, [], table);
  const side = await start();
  try {
    const { ms, answer } = await side.importCsv('imported', companiesFile(count, 'Directus'));
    assert.equal(answer, count);
    return ms;
  } finally {
    await side.program.stop();
  }
}
