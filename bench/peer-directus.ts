// Directus, as the peer benchmark installs, fills and asks it.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import pg from 'pg';
import type { Received } from './http-line.ts';
import { type Company, type Edit, type Listing, launch, type Side, type Timed, timed } from './peer-side.ts';

export const directusVersion = '11.17.4';

/** Not the `directus` command, which first asks the registry for a newer version. */
const entry = 'node_modules/@directus/api/dist/cli/run.js';

/** Node 22, the only one that Directus 11 runs on: TOTEM_BENCH_NODE, one on the PATH, or conda-forge's, installed in `folder`. */
export function findNode22(folder: string): string {
  const own = join(folder, 'node', 'bin', 'node');
  const onPath = (process.env['PATH'] ?? '').split(delimiter).map((one) => join(one, 'node'));
  const isNode22 = (path: string): boolean =>
    spawnSync(path, ['--version'], { encoding: 'utf8' }).stdout?.startsWith('v22.') === true;
  const given = process.env['TOTEM_BENCH_NODE'];
  if (given && !isNode22(given)) throw new Error(`TOTEM_BENCH_NODE must name Node 22, and ${given} is not.`);
  const found = given || [...onPath, own].find(isNode22);
  if (found) return found;
  spawnSync('micromamba', ['create', '-y', '-p', join(folder, 'node'), '-c', 'conda-forge', 'nodejs=22']);
  if (isNode22(own)) return own;
  throw new Error(
    'Directus needs Node 22. Put it on the PATH, name it in TOTEM_BENCH_NODE, or install micromamba.',
  );
}

/** Installs Directus under `folder` unless it is there, and answers where. */
export function installDirectus(folder: string, node: string): string {
  const home = join(folder, `directus-${directusVersion}`);
  const done = join(home, 'installed');
  if (existsSync(done)) return home;
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, 'package.json'), '{"private":true}');
  const prefix = dirname(dirname(node));
  const env = {
    ...process.env,
    PATH: `${dirname(node)}${delimiter}${process.env['PATH']}`,
    npm_config_build_from_source: 'true',
    ...(existsSync(join(prefix, 'include', 'node')) && { npm_config_nodedir: prefix }),
    // conda-forge keeps libuv beside Node.
    ...(existsSync(join(prefix, 'conda-meta')) && {
      CPLUS_INCLUDE_PATH: join(prefix, 'include'),
      LIBRARY_PATH: join(prefix, 'lib'),
    }),
  };
  // No install script runs, since some download binaries. The one native module that ships none is compiled.
  run('npm', ['install', '--ignore-scripts', '--no-audit', `directus@${directusVersion}`], home, env);
  run('npm', ['rebuild', 'isolated-vm'], home, env);
  writeFileSync(done, '');
  return home;
}

function run(program: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv): void {
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, env, encoding: 'utf8' });
  if (status !== 0)
    throw new Error(`${program} ${args.join(' ')} failed: ${error ?? (stdout + stderr).slice(-2000)}`);
}

const facets = ['kind', 'layer', 'sector', 'commune_code'];

const table = `create table companies (slug varchar(255) primary key, name varchar(255) not null, kind varchar(255) not null,
  layer varchar(255), sector varchar(255), commune varchar(255), commune_code varchar(255), active_from varchar(255),
  website varchar(255), summary_fr text, summary_en text)`;

/** SQL for a second table, which holds every cell of Totem's CSV file. An empty cell is null. */
export function exportedTable(rows: readonly Readonly<Record<string, string>>[]): string {
  const columns = Object.keys(rows[0] ?? {}).map((name) => `${pg.escapeIdentifier(name)} text`);
  const json = pg.escapeLiteral(JSON.stringify(rows, (_key, value) => value || undefined));
  return `create table exported (${columns.join(', ')}, primary key (slug)); create index on exported (name);
    insert into exported select * from json_populate_recordset(null::exported, ${json})`;
}

export interface DirectusSide extends Side {
  /** Sends a CSV file to its import. Answers the milliseconds taken, and how many rows the table then has. */
  importCsv(collection: string, file: string): Promise<Timed<number>>;
}

/** Sets Directus up on an empty database with these rows, and answers how to start it. */
export async function prepareDirectus(
  { node, home, databaseUrl }: { node: string; home: string; databaseUrl: string },
  companies: readonly Company[],
  otherTables = '',
): Promise<() => Promise<DirectusSide>> {
  const account = { email: 'bench@example.org', password: randomUUID() };
  const env = {
    NODE_ENV: 'production',
    DB_CLIENT: 'pg',
    DB_CONNECTION_STRING: databaseUrl,
    SECRET: randomUUID(),
    ADMIN_EMAIL: account.email,
    ADMIN_PASSWORD: account.password,
    ACCESS_TOKEN_TTL: '1d',
    TELEMETRY: 'false',
    CACHE_ENABLED: 'false',
    PRESSURE_LIMITER_ENABLED: 'false',
    // As long as Totem's. After Node's 5 s, a connection could be closed just as the benchmark uses it again.
    SERVER_KEEP_ALIVE_TIMEOUT: '75000',
    LOG_LEVEL: 'warn',
  };
  for (const folder of ['uploads', 'extensions']) mkdirSync(join(home, folder), { recursive: true });
  run(node, [entry, 'bootstrap'], home, env);
  const client = new pg.Client(databaseUrl);
  await client.connect();
  await client.query(`${table}; ${otherTables}`);
  await client.query('insert into companies select * from jsonb_populate_recordset(null::companies, $1)', [
    JSON.stringify(companies),
  ]);
  for (const columns of ['name', 'layer, name', 'active_from', ...facets])
    await client.query(`create index on companies (${columns})`);
  await client.query('vacuum analyze');
  await client.end();
  let token: string | undefined;
  return async () => {
    const program = await launch({ node, args: [entry, 'start'], cwd: home, env, ready: '/server/ping' });
    token ??= data<{ access_token: string }>(
      (await program.line.sendJson('POST', '/auth/login', account, {})).body,
    ).access_token;
    return sideOf(program, { authorization: `Bearer ${token}` });
  };
}

function data<Data>(body: Buffer): Data {
  return (JSON.parse(body.toString()) as { data: Data }).data;
}

function listing(body: Buffer): Listing {
  const page = JSON.parse(body.toString()) as { data: Company[]; meta: { filter_count: number } };
  return { total: page.meta.filter_count, names: page.data.map((one) => one.name) };
}

function kindCounts(body: Buffer): Record<string, number> {
  const groups = data<{ kind: string; count: string }[]>(body);
  return Object.fromEntries(groups.map((one) => [one.kind, Number(one.count)]));
}

function sideOf(program: Side['program'], headers: Record<string, string>): DirectusSide {
  const get = (rest: string): Promise<Received> => program.line.get(`/items/companies${rest}`, headers);
  const page = (limit: number, filter = ''): Promise<Received> =>
    get(`?limit=${limit}&sort=name&meta=filter_count${filter}`);
  const count = (column: string, filter = ''): Promise<Received> =>
    get(`?aggregate[count]=*&groupBy[]=${column}&limit=-1${filter}`);
  const patch: Side['patch'] = (slug, edit) =>
    timed(
      () => [program.line.sendJson('PATCH', `/items/companies/${slug}`, edit, headers)],
      () => null,
    );
  return {
    program,
    importCsv: async (collection, file) => {
      const body = new FormData();
      body.append('file', new Blob([file], { type: 'text/csv' }), 'companies.csv');
      const began = performance.now();
      const answer = await fetch(`${program.url}/utils/import/${collection}`, {
        method: 'POST',
        headers,
        body,
      });
      const text = await answer.text();
      const ms = performance.now() - began;
      if (!answer.ok) throw new Error(`the import answered ${answer.status}: ${text.slice(0, 500)}`);
      const counted = await program.line.get(`/items/${collection}?aggregate[count]=*`, headers);
      return { ms, answer: Number(data<{ count: string }[]>(counted.body)[0]?.count) };
    },
    search: (word) => timed(() => [page(24, `&search=${word}`)], listing),
    list: (layer) => {
      const filter = `&filter[layer][_eq]=${layer}`;
      return timed(
        () => [page(24, filter), ...facets.map((one) => count(one, one === 'layer' ? '' : filter))],
        (rows, kinds) => ({ ...listing(rows), kinds: kindCounts(kinds) }),
      );
    },
    firstPage: () => timed(() => [page(40)], listing),
    record: (slug) => timed(() => [get(`/${slug}`)], data<Edit>),
    patch,
    // Its own form sends the same request.
    submitForm: patch,
    dashboard: () => timed(() => [...facets, 'active_from'].map((one) => count(one)), kindCounts),
    csv: (columns) =>
      timed(
        () => [
          program.line.get(
            `/items/${columns ? 'exported' : 'companies'}?limit=-1&sort=name&export=csv`,
            headers,
          ),
        ],
        (body) => body,
      ),
  };
}
