// The seven published lists of ../shared/data/startup_lists, imported unedited into an empty instance on PostgreSQL.
// First for each of four perimeters, then without one. Options: ONLY=territories, or the start of one's name; PEER=0 leaves Directus
// out; STAY=1 keeps the last instance running until Ctrl-C; and those of peer.ts for Directus.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parse } from 'csv-parse/sync';
import pg from 'pg';
import { toCsv } from '#kit/formats/csv.ts';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../test/harness/import-steps.ts';
import { sharedData } from '../test/harness/shared-data.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { scoreIdentityPairs } from './identity-pairs.ts';
import { signedIn, startTotem } from './import-totem.ts';
import { findNode22, installDirectus, prepareDirectus } from './peer-directus.ts';
import { leadEmail, setUp } from './peer-totem.ts';
import {
  fundsRaised,
  leastJobs,
  letters,
  namesSector,
  type RealList,
  readLists,
  townFinder,
} from './real-lists-expected.ts';
import { layerLines } from './real-lists-layers.ts';
import { observatoryComparisons } from './real-lists-observatory.ts';
import { localFigures, territories } from './real-lists-territories.ts';

type Say = (line: string) => void;

export async function benchRealLists(say: Say): Promise<void> {
  const data = sharedData('startup_lists');
  if (!data) return say('real-lists: skipped, ../shared/data/startup_lists is not here');
  const server = await postgresServer();
  if (!server) return say('real-lists: needs a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-real-lists-'));
  try {
    const lists = readLists(data);
    const only = process.env['ONLY'] ?? '';
    const chosen = Object.entries(territories).filter(
      ([name]) => only === 'territories' || name.startsWith(only),
    );
    assert.ok(chosen.length > 0, `ONLY=${only} names no territory`);
    for (const [rank, [name, codes]] of chosen.entries()) {
      const url = await freshDatabase(server);
      const site = await startTotem(process.execPath, join(folder, `data-${rank}`), { DATABASE_URL: url });
      try {
        await compareTerritory(
          say,
          { name, codes, url: site.url, lead: signedIn(site, await setUp(site)) },
          lists,
        );
        if (only !== '' && rank === chosen.length - 1) await stayIfAsked(say, site.url, url);
      } finally {
        await site.stop();
      }
    }
    if (only !== '') return;
    const hasPeer = process.env['PEER'] !== '0';
    const kept = resolve(process.env['TOTEM_BENCH_PEER'] ?? folder);
    mkdirSync(kept, { recursive: true });
    const databaseUrl = await freshDatabase(server);
    const program = await startTotem(process.execPath, join(folder, 'data'), { DATABASE_URL: databaseUrl });
    const lead = signedIn(program, await setUp(program));
    const ours = await importAll(say, lead, lists, databaseUrl);
    await compareTotals(say, program.url, lists);
    const { pairs, precision, recall } = scoreIdentityPairs(join(data, 'pairs.csv'));
    say(
      `Identity, on ${pairs} model-labelled pairs: precision ${percent(precision)}, recall ${percent(recall)}`,
    );
    if (hasPeer) {
      const node = findNode22(kept);
      const place = { node, home: installDirectus(kept, node), databaseUrl: await freshDatabase(server) };
      const theirs = await timeDirectus(place, lists);
      say(`Totem ${seconds(ours)}, Directus ${seconds(theirs)}: ratio ${(ours / theirs).toFixed(2)}`);
    }
    await stayIfAsked(say, program.url, databaseUrl);
    await program.stop();
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function stayIfAsked(say: Say, url: string, databaseUrl: string): Promise<void> {
  if (process.env['STAY'] !== '1') return;
  say(`The instance is at ${url} until Ctrl-C. To sign in:`);
  say(`DATABASE_URL=${databaseUrl} PUBLIC_URL=${url} node bin/totem.mjs sign-in-link ${leadEmail}`);
  await once(process, 'SIGINT');
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

/** The fields in view under « Questions », with or without a suggestion. Doubtful pairs are not counted. */
function questionsOn(page: SeenPage): string[] {
  return page.root
    .querySelectorAll('[aria-labelledby=questions] [name]')
    .filter((field) => !field.closest('details:not([open])'))
    .map((field) => field.attributes['name'] ?? '')
    .filter((name) => !name.startsWith('company-'));
}

/** Keeps every column and answer that is proposed. Answers the number of questions: each row set aside is one, and is accepted. */
export async function importList(
  lead: Visitor,
  { text, file, answers }: Pick<RealList, 'text' | 'file' | 'answers'>,
  begin: typeof sendOwnFile = sendOwnFile,
): Promise<number> {
  const questions = new Set<string>();
  let page = await begin(lead, text, file);
  for (let turn = 0; page.path.includes('/colonnes'); turn += 1) {
    assert.ok(turn < 4, `${file} waits for an answer: ${page.text.slice(0, 1500)}`);
    for (const name of questionsOn(page)) questions.add(name);
    const given = [...questions]
      .map((name) => [name, answers?.[name.replace(/-.*/, '')]])
      .filter(([, answer]) => answer);
    page = await checkColumns(lead, page, Object.fromEntries(given));
  }
  const setAside = page.root
    .querySelectorAll('input[name=accept]')
    .map((box) => Number(box.attributes['value']));
  // A national list may have no row that can be placed in the territory.
  if (!page.root.querySelector('form[data-import=preview]')) return questions.size;
  const done = page.has('button', factImportWords.apply)
    ? await lead.send(page.form(factImportWords.apply), {})
    : await confirmImport(lead, page, setAside);
  assert.equal(done.status, 200, `${file}: ${done.text.slice(0, 1500)}`);
  return questions.size + setAside.length;
}

interface Company {
  readonly names: readonly string[];
  /** Every commune that a source gave it, shown or not. */
  readonly towns: readonly string[];
  readonly hasSector: boolean;
}

async function companiesByName(databaseUrl: string): Promise<Map<string, Company[]>> {
  const client = new pg.Client(databaseUrl);
  await client.connect();
  const { rows } = await client.query<Company>(`
    select array(select content #>> '{}' from register.field_value where actor_id = a.id and field in ('name', 'other_names'))
        || array(select jsonb_array_elements_text(jsonb_path_query_array(cells, '$[0 to 2]'))
          from register.import_row where actor_id = a.id) as names,
      array(select content ->> 'code' from register.field_value where actor_id = a.id and field = 'commune') as towns,
      cardinality(domains) + cardinality(subdomains) > 0 as "hasSector"
    from register.actor as a`);
  await client.end();
  const byName = new Map<string, Company[]>();
  for (const company of rows)
    for (const name of new Set(company.names.map(letters).filter(Boolean)))
      byName.set(name, [...(byName.get(name) ?? []), company]);
  return byName;
}

function shareOf(results: readonly boolean[]): string {
  const count = results.filter(Boolean).length;
  return results.length === 0 ? '' : `${count} of ${results.length} (${percent(count / results.length)})`;
}

/** Each file is checked before the next one can fill its gaps. Answers the milliseconds of all the imports. */
async function importAll(
  say: Say,
  lead: Visitor,
  lists: readonly RealList[],
  databaseUrl: string,
): Promise<number> {
  const townsOf = townFinder();
  const all = { ms: 0, towns: [] as boolean[], sectors: [] as boolean[] };
  say('No column is corrected.');
  say('| File | Rows | Questions | Rows that get their French town | Rows that get a sector | Time |');
  say('|---|---|---|---|---|---|');
  for (const list of lists) {
    const began = performance.now();
    const questions = await importList(lead, list);
    const ms = performance.now() - began;
    const companies = await companiesByName(databaseUrl);
    const [towns, sectors]: [boolean[], boolean[]] = [[], []];
    for (const row of list.rows) {
      const found = companies.get(letters(row[list.name] ?? '')) ?? [];
      const codes = townsOf(row[list.town ?? ''] ?? '');
      if (codes.length > 0) towns.push(found.some((one) => one.towns.some((code) => codes.includes(code))));
      if (namesSector(row[list.sector ?? ''] ?? '')) sectors.push(found.some((one) => one.hasSector));
    }
    say(
      `| ${[list.file, list.rows.length, questions, shareOf(towns), shareOf(sectors), seconds(ms)].join(' | ')} |`,
    );
    all.ms += ms;
    all.towns.push(...towns);
    all.sectors.push(...sectors);
  }
  say(`| All | | | ${shareOf(all.towns)} | ${shareOf(all.sectors)} | ${seconds(all.ms)} |`);
  return all.ms;
}

interface Totals {
  readonly organisations: number;
  readonly jobs: { readonly atLeast: number | string } | null;
  readonly raised: readonly { readonly year: number | string; readonly amountCents: string }[];
  readonly territory: {
    readonly companies: number;
    readonly jobs: { readonly minimum: number | null };
    readonly raised: Totals['raised'];
  };
}

async function publishedTotals(url: string): Promise<Totals> {
  return ((await (await fetch(`${url}/acteurs/chiffres.json?faits=oui`)).json()) as { totals: Totals })
    .totals;
}

type Comparison = readonly [what: string, published: number, expected: number];

function comparedFunds(raised: Totals['raised'], expected: ReadonlyMap<number, number>): Comparison[] {
  const published = new Map(raised.map((one) => [Number(one.year), Number(one.amountCents) / 100]));
  const years = [...new Set([...expected.keys(), ...published.keys()])].sort();
  return years.map((year) => [`Euros raised in ${year}`, published.get(year) ?? 0, expected.get(year) ?? 0]);
}

function sayComparisons(say: Say, title: string, lines: readonly Comparison[]): void {
  say(`\n| ${title} | Published | Separate calculation | Difference |`);
  say('|---|---|---|---|');
  for (const [what, published, expected] of lines)
    say(`| ${[what, published, expected, published - expected].join(' | ')} |`);
}

async function compareTotals(say: Say, url: string, lists: readonly RealList[]): Promise<void> {
  const { organisations, jobs, raised } = await publishedTotals(url);
  sayComparisons(say, `For ${organisations} organisations`, [
    ['Jobs, at least', Number(jobs?.atLeast), leastJobs(lists)],
    ...comparedFunds(raised, fundsRaised(lists)),
  ]);
}

interface TerritorySite {
  readonly name: string;
  readonly codes: readonly string[];
  readonly url: string;
  readonly lead: Visitor;
}

async function compareTerritory(
  say: Say,
  { name, codes, url, lead }: TerritorySite,
  lists: readonly RealList[],
): Promise<void> {
  const saved = await lead.post('/territoire/perimetre/modifier', { perimeter: codes.join('\n') });
  assert.equal(saved.status, 200, saved.text);
  const questions: number[] = [];
  for (const list of lists) questions.push(await importList(lead, list));
  const { organisations, territory } = await publishedTotals(url);
  const expected = localFigures(lists, codes);
  sayComparisons(say, name, [
    ['Companies', territory.companies, expected.names.size],
    ['Jobs, at least', Number(territory.jobs.minimum), expected.jobs],
    ...comparedFunds(territory.raised, expected.euros),
    ...(await observatoryComparisons(lead, expected)),
  ]);
  const file = await (await fetch(`${url}/acteurs.csv?local=yes&sort=raised`)).text();
  const names = parse<{ name: string }>(file, { bom: true, columns: true }).map((row) => letters(row.name));
  const best = expected.bestFunded.slice(0, 15);
  const found = best.filter((one) => names.slice(0, 15).includes(one));
  say(
    `Of the fifteen best funded, Totem has ${found.length}. Totem: ${names.slice(0, 15).join(', ')}. Calculation: ${best.join(', ')}.`,
  );
  say(await layerLines(lead, url, name));
  say(`${organisations} organisations are listed. Questions in each file: ${questions.join(', ')}.`);
  say(
    `Only in Totem: ${names.filter((one, at) => !expected.names.has(one) || names.indexOf(one) < at).join(', ')}`,
  );
  say(`Only in the calculation: ${[...expected.names].filter((one) => !names.includes(one)).join(', ')}\n`);
}

/** Each file goes to a table of its own, as text. */
async function timeDirectus(
  place: Parameters<typeof prepareDirectus>[0],
  lists: readonly RealList[],
): Promise<number> {
  const files = lists.map(({ rows }, rank) => {
    const columns = Object.keys(rows[0] ?? {}).map((_, index) => `c${index}`);
    return { table: `list_${rank}`, columns, cells: rows.map((row) => Object.values(row)) };
  });
  const tables = files.map(
    ({ table, columns }) =>
      `create table ${table} (id serial primary key, ${columns.map((name) => `${name} text`)})`,
  );
  const side = await (await prepareDirectus(place, [], tables.join('; ')))();
  try {
    let total = 0;
    for (const { table, columns, cells } of files) {
      const { ms, answer } = await side.importCsv(table, toCsv(columns, cells, { raw: true }));
      assert.equal(answer, cells.length);
      total += ms;
    }
    return total;
  } finally {
    await side.program.stop();
  }
}
