import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Route } from '#kit/http/route.ts';
import { startApp } from '../test/browser/start-app.ts';
import { freshDatabase, type PostgresServer, postgresServer } from '../test/postgres/server.ts';
import { median } from './load.ts';
import { grow, type Size, type Store } from './pages-data.ts';
import {
  alsoRead,
  beginWrite,
  findPages,
  type Page,
  pageRoutes,
  type Site,
  signIn,
  write,
} from './pages-readers.ts';
import { recordStages } from './pages-records.ts';
import { ordinary, slowdown, time } from './pages-timing.ts';

type Say = (line: string) => void;

const setting = (name: string, usual: number): number => Number(process.env[name] ?? usual);
const usual: Size = { actors: setting('ACTORS', 2000), awards: setting('AWARDS', 200) };
const factor = setting('TIMES', 10);
const rounds = setting('ROUNDS', 5);
const shown = setting('LINES', 10);
const crowd = setting('HEAVY', 20);
const actorList: Page = { path: '/acteurs', role: 'territory_lead' };

/**
 * Every HTML page of the real program over HTTP, signed in, at two sizes side by side. Variables: PAGES (a pattern of routes),
 * ACTORS, AWARDS, TIMES (1 for one size), HOMES (embedded or PostgreSQL), ROUNDS (1 for the figures after a write alone), LINES, HEAVY (0 for none), and PAGES_DATA,
 * a folder that keeps the embedded data for the next run. It names every route that it could not read.
 */
export async function benchPages(say: Say): Promise<void> {
  const began = performance.now();
  const home = process.env['HOMES'] ?? 'embedded';
  const server = home === 'PostgreSQL' ? await postgresServer() : undefined;
  if (server === null) return say('pages: no PostgreSQL server here');
  const scratch = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const sizes = [...new Set([1, factor])].map((n) => ({
    actors: usual.actors * n,
    awards: usual.awards * n,
  }));
  const apps = [];
  try {
    for (const { folder, databaseUrl } of await fill(scratch, sizes, server))
      apps.push(
        await startApp({ dataFolder: folder, env: databaseUrl ? { DATABASE_URL: databaseUrl } : {} }),
      );
    const urls = apps.map((app) => app.url);
    const empty = await startApp({ dataFolder: join(scratch, 'empty'), args: ['--empty'] });
    apps.push(empty);
    const sites = await Promise.all(urls.map((url) => signIn(url, empty.url)));
    const [site] = sites as [Site];
    const setUpLink = /\/installation\/\S+/.exec(empty.output()) ?? [];
    const { lines, missed } = await measureAll(sites, new RegExp(process.env['PAGES'] ?? ''), setUpLink, say);
    const said = sizes.map(({ actors, awards }) => `${actors} actors and ${awards} awards`).join(', then ');
    say(
      `pages, ${server ? 'PostgreSQL' : 'embedded'}, ${said}: ${lines.length} pages, ${rounds > 1 ? `medians of ${rounds}, or ${rounds + extraRounds} near a target` : 'one sample without a write'}`,
    );
    say(`  pages not measured: ${missed.length}`);
    for (const { path } of missed) say(`    ${path}`);
    report(say, lines);
    if (crowd > 0) await reportHeavy(say, site);
    say(`  the run took ${Math.round((performance.now() - began) / 1000)} s`);
  } finally {
    for (const app of apps) await app.stop();
    await server?.stop();
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Each size grows from a copy of the one before, so that an address names the same record in both. */
async function fill(scratch: string, sizes: readonly Size[], server?: PostgresServer): Promise<Store[]> {
  const kept = server ? undefined : process.env['PAGES_DATA'];
  const stores: Store[] = [];
  for (const [rank, size] of sizes.entries()) {
    const before = stores.at(-1);
    const folder = join(scratch, `${size.actors}-${size.awards}`);
    const copy = kept && join(kept, `${size.actors}-${size.awards}`);
    const template = before?.databaseUrl ? new URL(before.databaseUrl).pathname.slice(1) : undefined;
    const store = { folder, databaseUrl: server ? await freshDatabase(server, template) : null };
    stores.push(store);
    if (copy && existsSync(copy)) {
      cpSync(copy, folder, { recursive: true });
      continue;
    }
    if (before) cpSync(before.folder, folder, { recursive: true });
    else mkdirSync(folder);
    await grow(store, sizes[rank - 1] ?? { actors: 0, awards: 0 }, size);
    if (copy) cpSync(folder, copy, { recursive: true });
  }
  return stores;
}

/** A page at one size, in milliseconds. `list` is the actor list, asked within a few seconds of it. */
interface Timing {
  readonly page: number[];
  readonly list: number[];
  /** The first request after each write, and the writes themselves. */
  readonly afterWrite: number[];
  readonly writes: number[];
}

interface Line {
  readonly page: Page;
  readonly timings: readonly Timing[];
}

/** The example's pages, then those of the records that each stage adds, since a stage closes some earlier pages. */
async function measureAll(
  sites: readonly Site[],
  wanted: RegExp,
  links: readonly string[],
  say: Say,
): Promise<{ lines: Line[]; missed: Route[] }> {
  const example = await findPages(sites[0] as Site, pageRoutes(wanted), links);
  const pages = [...alsoRead.filter((one) => wanted.test(one.path)), ...example.pages.values()];
  const lines = await measure(
    sites,
    pages.map((page) => sites.map(() => page)),
  );
  let { missed } = example;
  for (const addRecords of recordStages) {
    if (missed.length === 0) break;
    const added = await Promise.all(
      sites.map(async (site) =>
        findPages(site, missed, [...(await addRecords(site, say)), ...example.links]),
      ),
    );
    const atEachSize = ({ path }: Route) => added.flatMap((one) => one.pages.get(path) ?? []);
    const readable = missed.map(atEachSize).filter((each) => each.length === sites.length);
    lines.push(...(await measure(sites, readable)));
    missed = [...new Set(added.flatMap((one) => one.missed))];
  }
  return { lines, missed };
}

/** So many pages in a row share their samples of the actor list. One that is near a target gets its own. */
const pagesPerList = 4;

/** Each page is given once for each site. What is not timed runs on all sites at once; what is timed runs alone. */
async function measure(sites: readonly Site[], pages: readonly (readonly Page[])[]): Promise<Line[]> {
  await Promise.all(sites.map((site) => timeList(site, 40)));
  const lines: Line[] = [];
  let lists: number[][] = [];
  for (const [rank, each] of pages.entries()) {
    if (rank % pagesPerList === 0) lists = await timeLists(sites);
    const runs = each.map(
      (page, size): Run => ({
        page,
        site: sites[size] as Site,
        timing: { page: [], list: [...(lists[size] ?? [])], afterWrite: [], writes: [] },
      }),
    );
    await Promise.all(runs.map(warmUp));
    await timeAfterWrite(runs);
    const line = { page: each[0] as Page, timings: runs.map((run) => run.timing) };
    await sample(runs, rounds);
    const isNear = rounds > 1 && rowOf(line).miss > nearTarget;
    const missing = runs.filter((_run, size) => (rowOf(line).afterWrite[size] ?? 0) > writeTarget(size));
    if (isNear || missing.length > 0)
      for (const [size, list] of (await timeLists(sites)).entries()) runs[size]?.timing.list.push(...list);
    if (isNear) await sample(runs, extraRounds);
    for (let round = 0; round < extraWrites; round += 1) await timeAfterWrite(missing);
    lines.push(line);
  }
  return lines;
}

interface Run {
  readonly page: Page;
  readonly site: Site;
  readonly timing: Timing;
}

/** PostgreSQL plans a statement anew for its first five runs. */
async function warmUp({ page, site }: Run): Promise<void> {
  for (let warm = 0; warm < 4; warm += 1) if ((await time(site, page)) > 200 && warm > 0) break;
}

async function timeList(site: Site, count: number): Promise<number[]> {
  const taken: number[] = [];
  while (taken.length < count) taken.push(await time(site, actorList));
  return taken;
}

/** The list's own first request after a write is left out. */
async function timeLists(sites: readonly Site[]): Promise<number[][]> {
  await Promise.all(sites.map((site) => time(site, actorList)));
  const lists: number[][] = [];
  for (const site of sites) lists.push(await timeList(site, 3));
  return lists;
}

async function sample(runs: readonly Run[], count: number): Promise<void> {
  for (let round = 0; round < count; round += 1)
    // A page that takes seconds is asked only twice.
    for (const { page, site, timing } of runs)
      if (timing.page.length < 2 || median(timing.page) < 1000) timing.page.push(await time(site, page));
}

async function timeAfterWrite(runs: readonly Run[]): Promise<void> {
  const begun = await Promise.all(runs.map(async (run) => ({ ...run, edit: await beginWrite(run.site) })));
  for (const { page, site, timing, edit } of begun) {
    timing.writes.push(await edit());
    timing.afterWrite.push(await time(site, page));
  }
}

/** How many times the actor list the first request after a write may take, at the usual size and at the larger one. */
function writeTarget(size: number): number {
  return size === 0 ? 3 : 5;
}

/** A median of five can double by noise, so a page above this share of a target is asked more often. */
const nearTarget = 0.75;
const extraRounds = 20;
/** One sample can be a garbage collection, so a page that misses its target after a write gets the median of three. */
const extraWrites = 2;

interface Row {
  readonly page: Page;
  readonly medians: number[];
  readonly ratios: number[];
  readonly afterWrite: number[];
  readonly growth: number;
  /** Above 1, a target is missed. */
  readonly miss: number;
}

function rowOf({ page, timings }: Line): Row {
  const medians = timings.map((one) => median(one.page));
  const ratios = timings.map((one) => median(one.page) / median(one.list));
  const afterWrite = timings.map((one) => median(one.afterWrite) / median(one.list));
  const growth = (medians.at(-1) ?? 0) / (medians[0] ?? 1);
  return { page, medians, ratios, afterWrite, growth, miss: Math.max(Math.max(...ratios) / 3, growth / 2) };
}

function report(say: Say, lines: readonly Line[]): void {
  const rows = lines.map(rowOf);
  const cells = (values: readonly number[]) => values.map((one) => one.toFixed(1).padStart(7)).join('');
  const sizes = lines[0]?.timings.map((_one, size) => size) ?? [];
  const lists = sizes.map((size) => median(lines.flatMap((one) => one.timings[size]?.list ?? [])));
  const over = (values: (row: Row) => readonly number[]) =>
    sizes.map((size) => rows.filter((row) => (values(row)[size] ?? 0) > 3).length).join(' then ');
  say(`  actor list: ${lists.map((one) => one.toFixed(1)).join(' then ')} ms`);
  say(`  over 3 times the actor list: ${over((row) => row.ratios)} pages`);
  for (const size of sizes) {
    const timings = lines.flatMap((one) => one.timings[size] ?? []);
    const isOver = ({ list }: Timing, taken = 0): boolean => taken / median(list) > writeTarget(size);
    const missed = timings.filter((one) => isOver(one, median(one.afterWrite))).length;
    const once = timings.filter((one) => isOver(one, one.afterWrite[0])).length;
    const edit = median(timings.flatMap((one) => one.writes)) / (lists[size] ?? 1);
    say(
      `  size ${size + 1}, over ${writeTarget(size)} times it on the first request after a write: ${missed} pages (${once} by the first sample alone); the edit itself: ${edit.toFixed(1)} times`,
    );
    const slower = median(timings.map((one) => median(one.afterWrite) / median(one.page)));
    say(`  size ${size + 1}, the median page after a write: ${slower.toFixed(2)} times itself without one`);
  }
  say(`  more than doubled by the larger size: ${rows.filter((row) => row.growth > 2).length}`);
  const table = (title: string, rank: (row: Row) => number): void => {
    say(`  ${title}; at each size: ms | times the actor list | the same after a write | growth`);
    for (const row of rows.toSorted((a, b) => rank(b) - rank(a)).slice(0, shown)) {
      const columns = [row.medians, row.ratios, row.afterWrite, [row.growth]].map(cells);
      say(`  ${columns.join(' |')}  ${row.page.path} (${row.page.role})`);
    }
  };
  table('worst medians', (row) => row.miss);
  table('worst after a write', (row) =>
    Math.max(...row.afterWrite.map((ratio, size) => ratio / writeTarget(size))),
  );
}

const names = [
  'Schneider',
  'Minalogic',
  'Inria',
  'Soitec',
  'Grenoble INP',
  'CEA',
  'Xenocs',
  'Kalray',
  'Alpes',
  'Tech',
];

/** The nth request of each heavy kind. They differ where an address can, so that one answer does not serve all. */
const heavy: Readonly<Record<string, (nth: number) => string>> = {
  graph: (nth) => `/acteurs/graphe?annee=${1990 + (nth % 36)}`,
  PDF: () => '/financements/rapport.pdf',
  reconciliation: (nth) => {
    const queries = names.map((name, rank) => [`q${rank}`, { query: `${name} ${nth}` }]);
    return `/api/reconciliation/acteurs?${new URLSearchParams({ queries: JSON.stringify(Object.fromEntries(queries)) })}`;
  },
  verification: (nth) =>
    nth % 2 === 0 ? '/journal/verification?maintenant=1' : '/financements/verification?maintenant=1',
};

/** Ordinary pages alone, then while so many heavy requests, sent at once after a write, are being answered. */
async function reportHeavy(say: Say, site: Site): Promise<void> {
  // Answers 409, which stops the benchmark, unless the data is intact.
  await time(site, { path: '/journal/verification?format=json', role: 'operator' });
  say(`  ${ordinary.length} ordinary pages during ${crowd} heavy requests, against the same alone:`);
  for (const [kind, address] of Object.entries(heavy)) {
    await time(site, { path: address(crowd), role: 'operator' });
    await write(site);
    const asked = Array.from(
      { length: crowd },
      (_one, nth): Page => ({ path: address(nth), role: 'operator' }),
    );
    const { text, seconds } = await slowdown(site, () => Promise.all(asked.map((page) => time(site, page))));
    say(`    ${kind}: ${text}; the last heavy one took ${seconds} s`);
  }
}
