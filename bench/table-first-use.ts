// The first filter, sort or grouping of each kind of column of the team's table, as a ratio to a later one, over HTTP.
// Options: ACTORS (20000), ROUNDS (3), HOMES=PostgreSQL for a server, TABLE_DATA (a folder that keeps the embedded data).
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { editorFrame, mainOnlyHeader, withoutTable } from '#kit/lists/names.ts';
import type { GridAnswer, GridBlock } from '#register/team-table/table/grid.rules.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { median } from './load.ts';
import { timed } from './peer-side.ts';
import { filledYear, startTableSite, type TableSite } from './table-data.ts';

type Say = (line: string) => void;

const table = '/territoire/acteurs';
const count = Number(process.env['ACTORS'] ?? 20_000);

/** More than the table keeps orders for, so that each round filters and sorts again. */
const uses: Readonly<Record<string, string>> = {
  'Filter by an own choice': 'col_2=c3',
  'Filter by kind': 'kind=startup',
  'Filter by sector': 'domains-vide=non',
  'Filter by a summary': 'summary_fr-contient=recherche',
  'Filter by an own text': 'col_1-contient=ou',
  'Filter by an own number': 'col_3-min=50000',
  'Filter by an own date': 'col_4-min=2020',
  'Filter by own choices': 'col_5=c2',
  'Filter by an own link': 'col_7-contient=12',
  'Filter by headcount': `headcount_${filledYear}-min=50`,
  'Filter by turnover': 'turnover-min=1000000',
  'Filter by funds raised': 'funds_raised-min=1000000',
  'Filter by contact': 'contact_email-contient=12',
  'Filter by dues': `dues_${filledYear}-min=500`,
  'Filter by follow-up': 'follow_up_due=later',
  'Filter by need': 'needs=hiring',
  'Sort by town': 'tri=commune',
  'Sort by an own text': 'tri=col_8',
  'Group by an own choice, with sums': 'groupe=col_9',
  'Open a filter menu': 'filtre=col_16',
  Search: 'q=recherche',
};

/** How long a person takes between two gestures. */
const pauseMs = 500;
const laterRounds = Number(process.env['ROUNDS'] ?? 3);
const pastedRows = 2000;

/** The table is opened one second after a start, and used at once. Then the same uses follow a large paste. */
export async function benchTableFirstUse(say: Say): Promise<void> {
  const server = process.env['HOMES'] === 'PostgreSQL' ? await postgresServer() : undefined;
  if (server === null) return say('table-first-use: no PostgreSQL server here');
  const scratch = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const folder = join((!server && process.env['TABLE_DATA']) || scratch, String(count));
  let site: TableSite | undefined;
  try {
    site = await startTableSite(folder, server ? await freshDatabase(server) : null, count);
    say(`${count} companies, ${server ? 'PostgreSQL' : 'embedded'}: start in ${Math.round(site.startMs)} ms`);
    await wait(1000);
    await report(say, site);
    say(`Peak resident size: ${Math.round(site.program.peakMegabytes())} MB`);
  } finally {
    await site?.program.stop();
    await server?.stop();
    rmSync(scratch, { recursive: true, force: true });
  }
}

async function report(say: Say, site: TableSite): Promise<void> {
  const open = async (): Promise<number> =>
    (await timed(() => [site.program.line.get(table, { cookie: site.cookie })], String)).ms;
  const opening = await open();
  await wait(pauseMs);
  const first = await timeUses(site, count, pauseMs);
  const rounds: number[][] = [];
  for (let round = 0; round < laterRounds; round += 1) rounds.push(await timeUses(site, count, 0));
  const compare = (heading: string, times: readonly number[]): void => {
    say(`| ${heading} | First, ms | Later, ms | First ÷ a later one | Target |`);
    for (const [at, name] of Object.keys(uses).entries()) {
      const [ms, later] = [times[at] ?? Number.NaN, median(rounds.map((one) => one[at] ?? Number.NaN))];
      say(`| ${[name, Math.round(ms), Math.round(later), (ms / later).toFixed(1), 3].join(' | ')} |`);
    }
  };
  say(`Opening the table: ${Math.round(opening)} ms, and ${Math.round(await open())} ms later on`);
  compare('After the start', first);
  await paste(site);
  compare('Just after a paste', await timeUses(site, count, 0));
}

/** Asks for each page as the grid's script does. */
export async function timeUses(
  { program, cookie }: TableSite,
  rows: number,
  pause: number,
): Promise<number[]> {
  const times: number[] = [];
  for (const query of Object.values(uses)) {
    const isMenu = query.startsWith('filtre=');
    const headers = {
      cookie,
      ...(isMenu ? { 'turbo-frame': editorFrame } : { [mainOnlyHeader]: withoutTable }),
    };
    const { ms, answer } = await timed(() => [program.line.get(`${table}?${query}`, headers)], String);
    const total = Number(/"total":(\d+)/.exec(answer)?.[1] ?? 0);
    const isFilter = !/^(tri|groupe)=/.test(query);
    if (!isMenu && (total === 0 || (isFilter && total >= rows)))
      throw new Error(`${query} kept ${total} rows`);
    times.push(ms);
    await wait(pause);
  }
  return times;
}

/** Two columns of the first rows, as the grid sends them. */
async function paste({ program: { line }, cookie }: TableSite): Promise<void> {
  const read: GridBlock['rows'][number][] = [];
  while (read.length < Math.min(count, pastedRows)) {
    const { body } = await line.get(`${table}/lignes.json?colonne=col_1&colonne=col_8&debut=${read.length}`, {
      cookie,
    });
    read.push(...(JSON.parse(String(body)) as GridBlock).rows);
  }
  const rows = read.map(({ id, cells }) => ({
    id,
    cells: ['col_1', 'col_8'].map((column) => ({
      column,
      text: randomUUID().slice(0, 13),
      seen: cells[column],
    })),
  }));
  const form = { rows: JSON.stringify(rows), once: randomUUID() };
  const { body } = await line.post(`${table}/cellules.json`, form, { cookie });
  const answer = JSON.parse(String(body)) as GridAnswer;
  if (!answer.undo) throw new Error(`not saved: ${answer.message}`);
}
