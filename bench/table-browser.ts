// The team's table in Chromium at 1440 × 900, with 20 companies and with many, also after a write and just after a start.
// Options: ACTORS (20000), ROUNDS (5), HOMES=PostgreSQL for a server, TABLE_DATA (a folder that keeps the embedded data).
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { waitingCountsPath } from '#kit/http/workspace.ts';
import type { GridAnswer, GridBlock } from '#register/team-table/table/grid.rules.ts';
import { launchChromium } from '../test/browser/chromium.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { median } from './load.ts';
import { startTableSite, type TableSite } from './table-data.ts';
import { type Gesture, type Load, timeGesture, timeLoad, watchPaints } from './table-paint.ts';

type Say = (line: string) => void;

const table = '/territoire/acteurs';
const sizes = [20, Number(process.env['ACTORS'] ?? 20_000)] as const;
const rounds = Number(process.env['ROUNDS'] ?? 5);

const sortBy = (column: string): Gesture => ({
  click: `.ag-header-cell[col-id=${column}] .grid-heading > span`,
});
const filterBy = (column: string, value: string): Gesture => ({
  first: `#list-add [value=${column}]`,
  click: `.list-editor [name=${column}][value=${value}]`,
});

const gestures: Readonly<Record<string, Gesture>> = {
  'Filter by kind': filterBy('kind', 'startup'),
  'Filter by an own choice': filterBy('col_2', 'c3'),
  'Sort by town': sortBy('commune'),
  'Sort by an own text': sortBy('col_1'),
  'Group by an own choice, with sums': { click: '#list-group [value=col_2]' },
  'Open the panel': { click: '.ag-row[row-index="3"] [data-kind=panel]', shows: '.list-panel' },
};

/**
 * The team's table in Chromium, with 20 companies and with 20,000, the two in turn. Variables: ACTORS, ROUNDS, HOMES (embedded or
 * PostgreSQL), and TABLE_DATA, a folder that keeps the embedded data for the next run.
 */
export async function benchTableBrowser(say: Say): Promise<void> {
  const server = process.env['HOMES'] === 'PostgreSQL' ? await postgresServer() : undefined;
  if (server === null) return say('table-browser: no PostgreSQL server here');
  const scratch = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const folder = (!server && process.env['TABLE_DATA']) || scratch;
  // The tests turn the optimising compilers off. A person's browser has them.
  const browser = await launchChromium(['--js-flags=--opt']);
  const sites: TableSite[] = [];
  try {
    for (const size of sizes) {
      const databaseUrl = server ? await freshDatabase(server) : null;
      sites.push(await startTableSite(join(folder, String(size)), databaseUrl, size));
    }
    const [small, large] = (await Promise.all(sites.map((site) => signedIn(browser, site)))) as [Page, Page];
    say(`The table in Chromium, ${server ? 'PostgreSQL' : 'embedded'}, medians of ${rounds}, in ms`);
    await reportFirstVisit(say, small, large);
    await reportRounds(say, [small, large]);
  } finally {
    await browser.close();
    for (const { program } of sites) await program.stop();
    await server?.stop();
    rmSync(scratch, { recursive: true, force: true });
  }
}

async function signedIn(browser: Browser, { program, cookie }: TableSite): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, baseURL: program.url });
  page.setDefaultTimeout(120_000);
  const cookies = cookie.split('; ').map((one) => one.split('='));
  await page
    .context()
    .addCookies(cookies.map(([name = '', value = '']) => ({ name, value, url: program.url })));
  await page.addInitScript(watchPaints);
  return page;
}

/** After a start, nothing is cached, and the side menu's counts are computed while the person works. */
async function reportFirstVisit(say: Say, small: Page, large: Page): Promise<void> {
  for (const [rank, page] of [small, large].entries()) {
    const began = performance.now();
    const times = [`first rows ${Math.round((await timeLoad(page, table)).rows)}`];
    for (const [name, gesture] of Object.entries(gestures))
      times.push(`${name.toLowerCase()} ${Math.round(await timeGesture(page, gesture))}`);
    await page.request.get(waitingCountsPath);
    times.push(`menu counted within ${Math.round(performance.now() - began)}`);
    say(`Once, just after a start, ${sizes[rank]} companies: ${times.join('; ')}`);
  }
}

/** Saves two cells of a row, as the grid does: its name, and the own text that is sorted. */
async function write(page: Page): Promise<void> {
  const { rows } = (await (
    await page.request.get(`${table}/lignes.json?kind=sme&colonne=name&colonne=col_1`)
  ).json()) as GridBlock;
  const cells = [
    { column: 'name', text: `Zinc ${randomUUID().slice(0, 8)}` },
    { column: 'col_1', text: randomUUID() },
  ].map((cell) => ({ ...cell, seen: rows.at(-1)?.cells[cell.column] }));
  const form = { rows: JSON.stringify([{ id: rows.at(-1)?.id, cells }]), once: randomUUID() };
  const answer = (await (await page.request.post(`${table}/cellules.json`, { form })).json()) as GridAnswer;
  if (!answer.undo) throw new Error(`not saved: ${answer.message}`);
}

async function reportRounds(say: Say, pages: readonly [Page, Page]): Promise<void> {
  const samples = new Map<string, number[]>();
  const note = (name: string, column: number, ms: number): void => {
    samples.set(`${name} ${column}`, [...(samples.get(`${name} ${column}`) ?? []), ms]);
  };
  const [small, large] = pages;
  const columns = [small, large, large];
  const loads: Readonly<Record<string, keyof Load>> = { 'First rows painted': 'rows', 'Grid ready': 'grid' };
  for (let round = 0; round < rounds; round += 1) {
    for (const [column, page] of columns.entries()) {
      if (column === 2) await write(page);
      const load = await timeLoad(page, table);
      for (const [name, moment] of Object.entries(loads)) note(name, column, load[moment]);
    }
    for (const [name, gesture] of Object.entries(gestures))
      for (const [column, page] of columns.entries())
        note(name, column, await timeGesture(page, gesture, column === 2 ? write : undefined));
  }
  const at = (name: string, column: number): number => median(samples.get(`${name} ${column}`) ?? []);
  const row = (name: string, base: number, target: number): string => {
    const times = columns.map((_page, column) => at(name, column));
    const ratios = times.slice(1).map((ms) => (ms / base).toFixed(2));
    return `| ${[name, ...times.map(Math.round), ...ratios, target].join(' | ')} |`;
  };
  say(`| What | ${sizes.join(' | ')} | After a write | Ratio | After a write | Target |`);
  for (const name of Object.keys(loads)) say(row(name, at(name, 0), 1.5));
  for (const name of Object.keys(gestures)) say(row(name, at('First rows painted', 1), 0.5));
}
