// Totem beside Directus 11, which is installed from npm in a temporary folder: about seven minutes, with a C++ compiler.
// Options: TOTEM_BENCH_PEER (a folder that keeps the installation), TOTEM_BENCH_NODE (Node 22; else the PATH's or conda-forge's),
// ACTORS (20000), ROUNDS (60), WORKS (a pattern of the rows to measure, such as Start),
// TOTEM_BENCH_BASELINE (another installed checkout, measured as a third side).
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parse } from 'csv-parse/sync';
import { unguarded } from '#kit/formats/csv.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { median } from './load.ts';
import {
  directusVersion,
  exportedTable,
  findNode22,
  installDirectus,
  prepareDirectus,
} from './peer-directus.ts';
import { type Company, type Edit, type KindCounts, type Listing, type Side, untilIdle } from './peer-side.ts';
import { type PreparedTotem, prepareTotem, searchedWords } from './peer-totem.ts';

const count = Number(process.env['ACTORS'] ?? 20_000);
const rounds = Number(process.env['ROUNDS'] ?? 60);
/** A pattern of names: only those rows are measured. */
const only = process.env['WORKS'];
const isWanted = (name: string): boolean => new RegExp(only ?? '').test(name);
const peakRow = 'Peak memory';
const baseline = process.env['TOTEM_BENCH_BASELINE'];
const heads = [
  'Work',
  'Totem',
  'Directus',
  'Totem ÷ Directus',
  'Target',
  ...(baseline ? ['Baseline', 'Baseline ÷ Directus', 'Totem ÷ baseline'] : []),
];
/** Of the slow rows: a start, a whole file. */
const slowRounds = 3;

/** One side with the rows that it should hold: each has its own copy, which follows its edits. */
interface Checked {
  readonly side: Side;
  readonly companies: readonly Company[];
}

/** Does the work once and checks the answer. Answers the time taken. */
type Work = (checked: Checked, round: number) => Promise<number>;

/** Totem beside Directus, on one PostgreSQL server with the same rows. TOTEM_BENCH_PEER names a folder that keeps the installation. */
export async function benchPeer(say: (line: string) => void): Promise<void> {
  if (process.platform !== 'linux') return say('peer: measured on Linux only');
  const server = await postgresServer();
  if (!server) return say('peer: needs a PostgreSQL server');
  const folder = mkdtempSync(join(tmpdir(), 'totem-peer-'));
  const running: Checked[] = [];
  const stopAll = (): Promise<unknown> =>
    Promise.all(running.splice(0).map(({ side }) => side.program.stop()));
  try {
    const kept = resolve(process.env['TOTEM_BENCH_PEER'] ?? folder);
    mkdirSync(kept, { recursive: true });
    const node = findNode22(kept);
    const home = installDirectus(kept, node);
    const totem = await prepareTotem(
      { node: process.execPath, folder: join(folder, 'totem'), databaseUrl: await freshDatabase(server) },
      count,
    );
    const { companies } = totem;
    const exported = await exportedRows(totem);
    const directus = await prepareDirectus(
      { node, home, databaseUrl: await freshDatabase(server) },
      companies,
      exportedTable(exported),
    );
    say(
      `${count} companies, Directus ${directusVersion} on Node 22, ${server.version.split(' ', 2).join(' ')}`,
    );
    const sides = [totem.start, directus];
    if (baseline) {
      const place = {
        node: process.execPath,
        folder: join(folder, 'baseline'),
        databaseUrl: await freshDatabase(server),
      };
      sides.push((await prepareTotem(place, count, resolve(baseline))).start);
    }
    say(`| ${heads.join(' | ')} |\n|${'---|'.repeat(heads.length)}`);
    const timeStarts = async (first: Work, counted: number): Promise<number[]> => {
      const times = sides.map((): number[] => []);
      for (let round = 0; round < counted; round += 1)
        for (const [at, start] of sides.entries()) {
          const began = performance.now();
          const checked = { side: await start(), companies };
          running.push(checked);
          const launchMs = performance.now() - began;
          times[at]?.push(launchMs + (await first(checked, round)));
          // Its warm-up would slow the next side's start.
          await stopAll();
        }
      return times.map(median);
    };
    for (const [name, first, target] of startWorks.filter(([one]) => isWanted(one)))
      say(row(name, await timeStarts(first, slowRounds), 'ms', target));
    for (const start of sides) running.push({ side: await start(), companies: structuredClone(companies) });
    for (const { side } of running) await untilIdle(side.program);
    // The peak is that of all the work.
    const isRun = (name: string): boolean => isWanted(name) || isWanted(peakRow);
    for (const [name, work, target] of works.filter(([one]) => isRun(one)))
      say(row(name, await alternate(running, work, rounds), 'ms', target));
    for (const [name, work, target] of csvWorks(exported).filter(([one]) => isRun(one)))
      say(row(name, await alternate(running, work, slowRounds), 'ms', target));
    if (!isWanted(peakRow)) return;
    for (const checked of running.toSpliced(sides.indexOf(directus), 1)) await readWholeJson(checked);
    const peaks = running.map(({ side }) => side.program.peakMegabytes());
    say(row(peakRow, peaks, 'MB', 1));
  } finally {
    await stopAll();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

function row(
  name: string,
  [ours = 0, theirs = 0, before]: readonly number[],
  unit: string,
  target: number,
): string {
  const figure = (value: number): string => `${value.toFixed(value < 100 ? 1 : 0)} ${unit}`;
  const ratio = `${ours / theirs > target ? '**Missed:** ' : ''}${(ours / theirs).toFixed(2)}`;
  const cells = [name, figure(ours), figure(theirs), ratio, target.toFixed(1)];
  if (before !== undefined)
    cells.push(figure(before), (before / theirs).toFixed(2), (ours / before).toFixed(2));
  return `| ${cells.join(' | ')} |`;
}

/** Each side's median. They take turns, and go first in turn; a third more rounds come before and are not counted. */
async function alternate(sides: readonly Checked[], work: Work, counted: number): Promise<number[]> {
  const times = new Map(sides.map((side) => [side, [] as number[]]));
  for (let round = 0; round < counted + Math.ceil(counted / 3); round += 1)
    for (const side of inTurn(sides, round)) times.get(side)?.push(await work(side, round));
  return [...times.values()].map((all) => median(all.slice(-counted)));
}

function inTurn(sides: readonly Checked[], round: number): Checked[] {
  const first = round % sides.length;
  return [...sides.slice(first), ...sides.slice(0, first)];
}

function pick<Item>(items: readonly Item[], round: number): Item {
  return items[(round * 7919) % items.length] as Item;
}

function kindCounts(companies: readonly Company[]): KindCounts {
  const groups = Map.groupBy(companies, (one) => one.kind);
  return Object.fromEntries([...groups].map(([kind, some]) => [kind, some.length]));
}

function checkListing({ total, names }: Listing, wanted: readonly Company[], size: number): void {
  assert.deepEqual([total, names.length], [wanted.length, Math.min(size, wanted.length)]);
  // A page may write a name with other spaces and apostrophes.
  const letters = (name: string): string => name.replace(/[^\p{L}\d]/gu, '');
  const known = new Set(wanted.map((one) => letters(one.name)));
  for (const name of names) assert.ok(known.has(letters(name)), `${name} should not be listed`);
}

/** Renames a company and gives it another kind, which the dashboard counts. */
async function edit(checked: Checked, how: 'patch' | 'submitForm', round: number): Promise<number> {
  const company = pick(checked.companies, round);
  const change: Edit = {
    name: `${company.name.slice(0, 60)} ${round}`,
    kind: company.kind === 'sme' ? 'startup' : 'sme',
  };
  const { ms } = await checked.side[how](company.slug, change);
  Object.assign(company, change);
  return ms;
}

const record: Work = async ({ side, companies }, round) => {
  const { slug, name, kind } = pick(companies, round);
  const { ms, answer } = await side.record(slug);
  assert.deepEqual([answer.name, answer.kind], [name, kind]);
  return ms;
};

function checkedEdit(how: 'patch' | 'submitForm', firstRound: number): Work {
  return async (checked, round) => {
    const ms = await edit(checked, how, firstRound + round);
    await record(checked, firstRound + round);
    return ms;
  };
}

const search: Work = async ({ side, companies }, round) => {
  const word = pick(searchedWords, round);
  const { ms, answer } = await side.search(word);
  const wanted = companies.filter((one) => one.name.includes(word));
  checkListing(answer, wanted, 24);
  return ms;
};

const list: Work = async ({ side, companies }, round) => {
  const layer = pick([...new Set(companies.flatMap((one) => one.layer ?? []))], round);
  const { ms, answer } = await side.list(layer);
  const wanted = companies.filter((one) => one.layer === layer);
  checkListing(answer, wanted, 24);
  assert.deepEqual(answer.kinds, kindCounts(wanted));
  return ms;
};

const firstPage: Work = async ({ side, companies }) => {
  const { ms, answer } = await side.firstPage();
  checkListing(answer, companies, 40);
  return ms;
};

const dashboard: Work = async (checked) => {
  const { ms, answer } = await checked.side.dashboard();
  assert.deepEqual(answer, kindCounts(checked.companies));
  return ms;
};

const dashboardAfterEdit: Work = async (checked, round) => {
  await edit(checked, 'patch', 2000 + round);
  return dashboard(checked, round);
};

const csv: Work = async ({ side, companies }) => {
  const { ms, answer } = await side.csv();
  checkWhole(parse<Company>(answer, { columns: true, bom: true }), companies);
  return ms;
};

type Cells = Record<string, string>;

async function exportedRows({ start }: PreparedTotem): Promise<Cells[]> {
  const side = await start();
  const { answer } = await side.csv().finally(side.program.stop);
  return parse<Cells>(answer, { columns: true, bom: true });
}

function csvWorks(exported: readonly Cells[]): typeof works {
  const bySlug = new Map(exported.map((one) => [one['slug'], one]));
  const sameColumns: Work = async ({ side }) => {
    const { ms, answer } = await side.csv('all');
    const rows = parse<Cells>(answer, { columns: true, bom: true });
    assert.equal(rows.length, exported.length);
    // Edits do not reach Directus's second table, and an address holds the port.
    for (const one of rows) {
      const first = bySlug.get(one['slug']) ?? {};
      for (const key in first)
        if (!/^(name|kind|kind_fr|inclusion|row_version|profile)$/.test(key))
          assert.equal(one[key], first[key], key);
    }
    return ms;
  };
  return [
    ['CSV of everything, eleven columns in Directus', csv, 0.8],
    [`CSV of everything, the same ${Object.keys(exported[0] ?? {}).length} columns`, sameColumns, 0.5],
  ];
}

function checkWhole(rows: readonly Company[], companies: readonly Company[]): void {
  const lines = (some: readonly Company[]): string[] =>
    some.map(({ slug, name, kind }) => `${slug} ${unguarded(name)} ${kind}`).sort();
  assert.deepEqual(lines(rows), lines(companies));
}

/** Asked of Totem alone, so that its peak memory includes its largest file. */
async function readWholeJson({ side, companies }: Checked): Promise<void> {
  const { body } = await side.program.line.get('/acteurs.json');
  checkWhole((JSON.parse(body.toString()) as { actors: Company[] }).actors, companies);
}

/** Each is timed from the launch. */
const startWorks: readonly (readonly [name: string, first: Work, target: number])[] = [
  ['Start, until the first page of data', firstPage, 1],
  ['First dashboard after a start, launch included', dashboard, 0.5],
];

const works: readonly (readonly [name: string, work: Work, target: number])[] = [
  ['Search', search, 0.2],
  ['List with facets', list, 1],
  ['First page as JSON', firstPage, 0.5],
  ['One record as JSON', record, 0.5],
  ['Edit one record, by the API', checkedEdit('patch', 0), 0.7],
  ['Edit one record, by the form', checkedEdit('submitForm', 1000), 0.7],
  ['Dashboard right after an edit', dashboardAfterEdit, 0.7],
];
