// The engines that search-quality.ts compares Totem with. Each answers the names of its first ten companies.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type pg from 'pg';

export type CompanyRow = Readonly<Record<'name' | 'kind' | 'commune' | 'summary_fr' | 'summary_en', string>>;

export interface Question {
  readonly language: 'fr' | 'en';
  readonly query: string;
}

export interface Engine {
  readonly name: string;
  search(question: Question): Promise<string[]>;
  stop?(): Promise<void>;
}

/** A query is stemmed in its own language, and so is every text that it is compared with. */
export async function postgresEngines(
  client: pg.Client,
  companies: readonly CompanyRow[],
): Promise<Engine[]> {
  const texts = companies.map((one) =>
    [one.kind.replace('-', ''), one.commune, one.summary_fr, one.summary_en].join(' '),
  );
  const vector = (config: string): string =>
    `setweight(to_tsvector('${config}', name), 'C') || to_tsvector('${config}', text)`;
  await client.query('create table company (name text, fr tsvector, en tsvector)');
  await client.query(
    `insert into company select name, ${vector('french')}, ${vector('english')} from unnest($1::text[], $2::text[]) as one (name, text)`,
    [companies.map((one) => one.name), texts],
  );
  return Object.entries({ 'all words': '&', 'any word': '|' }).map(([label, operator]) => ({
    name: `PostgreSQL, ${label}`,
    search: async ({ language, query }) => {
      const [column, config] = language === 'fr' ? ['fr', 'french'] : ['en', 'english'];
      const { rows } = await client.query<{ name: string }>(
        `select name from company, cast(replace(plainto_tsquery($1::regconfig, $2)::text, '&', $3) as tsquery) as asked
          where ${column} @@ asked order by ts_rank(${column}, asked) desc, name limit 10`,
        [config, query, operator],
      );
      return rows.map((row) => row.name);
    },
  }));
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function waitUntil(what: string, isDone: () => Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await isDone()); tries += 1) {
    assert.ok(tries < 600, `Meilisearch did not ${what}`);
    await sleep(200);
  }
}

const stopWords =
  'a à au aux avec d dans de des du en et l la le les par pour qui sur un une an and for in of on that the to with'.split(
    ' ',
  );

/** With its default ranking, and stop words. Null when the program is not installed. */
export async function startMeilisearch(
  folder: string,
  companies: readonly CompanyRow[],
): Promise<Engine | null> {
  const program = process.env['MEILISEARCH'] ?? 'meilisearch';
  if (spawnSync(program, ['--version']).status !== 0) return null;
  const address = `127.0.0.1:${await freePort()}`;
  const child = spawn(program, ['--no-analytics', '--http-addr', address], { cwd: folder, stdio: 'ignore' });
  const ended = once(child, 'exit');
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  const call = async <Answer>(method: string, path: string, body?: unknown): Promise<Answer> => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`http://${address}${path}`, { method, headers, body: JSON.stringify(body) });
    assert.ok(response.ok, `Meilisearch answered ${response.status} to ${path}`);
    return (await response.json()) as Answer;
  };
  try {
    await waitUntil('start', () => call('GET', '/health').then(Boolean, () => false));
    const searchableAttributes = ['name', 'summary_fr', 'summary_en', 'commune', 'kind'];
    await call('PATCH', '/indexes/companies/settings', { stopWords, searchableAttributes });
    const documents = companies.map((one, id) => ({ id, ...one }));
    const { taskUid } = await call<{ taskUid: number }>('POST', '/indexes/companies/documents', documents);
    await waitUntil(
      'index',
      async () => (await call<{ status: string }>('GET', `/tasks/${taskUid}`)).status === 'succeeded',
    );
    const { pkgVersion } = await call<{ pkgVersion: string }>('GET', '/version');
    const search = async ({ query }: Question): Promise<string[]> => {
      const { hits } = await call<{ hits: CompanyRow[] }>('POST', '/indexes/companies/search', {
        q: query,
        limit: 10,
      });
      return hits.map((hit) => hit.name);
    };
    return { name: `Meilisearch ${pkgVersion}`, search, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
