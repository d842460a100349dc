// The pages that two versions share, in turns, on copies of the same data. TOTEM_BENCH_BASELINE names the other installed checkout.
// Options: ACTORS, AWARDS, PAGES, ROUNDS, LINES, PAGES_DATA.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type RunningApp, startApp } from '../test/browser/start-app.ts';
import { inTurns, median, quantile } from './load.ts';
import { alsoRead, findPages, type Page, pageRoutes, type Site, signIn, write } from './pages-readers.ts';
import { time } from './pages-timing.ts';

type Say = (line: string) => void;

const setting = (name: string, usual: number): number => Number(process.env[name] ?? usual);
const size = { actors: setting('ACTORS', 2000), awards: setting('AWARDS', 200) };
const rounds = setting('ROUNDS', 5);

/** Milliseconds in the baseline, then here. */
type Pair = readonly [number, number];

interface Comparison {
  readonly page: Page;
  readonly usual: Pair;
  readonly afterWrite: Pair;
}

/**
 * The signed-in pages that both this checkout and the installed one of TOTEM_BENCH_BASELINE have, on copies of the same data.
 * The two programs take turns. PAGES is a pattern of routes, and PAGES_DATA a folder that keeps the data for the next run.
 */
export async function benchPagesBaseline(say: Say): Promise<void> {
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  if (!baseline) return say('pages-baseline: name another installed checkout in TOTEM_BENCH_BASELINE');
  const scratch = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  const apps: RunningApp[] = [];
  try {
    const data = join(process.env['PAGES_DATA'] ?? scratch, `baseline-${size.actors}-${size.awards}`);
    if (!existsSync(data)) fill(baseline, data);
    for (const cwd of [baseline, undefined]) {
      const dataFolder = join(scratch, String(apps.length));
      cpSync(data, dataFolder, { recursive: true });
      apps.push(await startApp({ dataFolder, cwd }));
    }
    const [before, now] = (await Promise.all(apps.map(({ url }) => signIn(url)))) as [Site, Site];
    const comparisons: Comparison[] = [];
    for (const page of await commonPages(before, now, say))
      comparisons.push(await compare(before, now, page));
    report(say, comparisons);
  } finally {
    for (const app of apps) await app.stop();
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** The baseline writes the data, because it could not open a later format. */
function fill(baseline: string, folder: string): void {
  mkdirSync(folder, { recursive: true });
  const given = JSON.stringify([{ folder, databaseUrl: null }, { actors: 0, awards: 0 }, size]);
  const script = `import('./pages-data.ts').then(({ grow }) => grow(...${given})).then(() => process.exit(0))`;
  const file = join(baseline, 'bench/fill-baseline.ts');
  writeFileSync(file, script);
  try {
    execFileSync(process.execPath, ['bin/with-types.mjs', file], { cwd: baseline });
  } finally {
    rmSync(file);
  }
}

async function commonPages(before: Site, now: Site, say: Say): Promise<Page[]> {
  const wanted = new RegExp(process.env['PAGES'] ?? '');
  const { pages } = await findPages(before, pageRoutes(wanted));
  const common: Page[] = [];
  for (const page of [...alsoRead.filter(({ path }) => wanted.test(path)), ...pages.values()]) {
    const answer = await now(page.role).raw(page.path);
    await answer.arrayBuffer();
    if (answer.status === 200) common.push(page);
    else say(`  not compared: ${page.path} now answers ${answer.status}`);
  }
  return common;
}

async function compare(before: Site, now: Site, page: Page): Promise<Comparison> {
  const sites = [before, now];
  // PostgreSQL plans a statement anew for its first five runs.
  for (let warm = 0; warm < 5; warm += 1) await Promise.all(sites.map((site) => time(site, page)));
  const medians = async (measure: (site: Site) => Promise<number>): Promise<Pair> => {
    const [first = [], second = []] = await inTurns(sites, rounds, measure);
    return [median(first), median(second)];
  };
  const afterWrite = await medians((site) => write(site).then(() => time(site, page)));
  const usual = await medians((site) => time(site, page));
  return { page, usual, afterWrite };
}

function ratioOf([before, now]: Pair): number {
  return now / before;
}

function report(say: Say, comparisons: readonly Comparison[]): void {
  say(
    `pages against the baseline, ${size.actors} actors and ${size.awards} awards: ${comparisons.length} pages`,
  );
  const titles = {
    usual: `median of ${rounds} requests`,
    afterWrite: `median of ${rounds} first requests after a write`,
  };
  for (const kind of ['usual', 'afterWrite'] as const) {
    const pairs = comparisons.map((one) => one[kind]);
    const mean = (side: 0 | 1): number => pairs.reduce((sum, pair) => sum + pair[side], 0) / pairs.length;
    const ratios = [0.1, 0.5, 0.9].map((share) => quantile(pairs.map(ratioOf), share).toFixed(2));
    say(`  ${titles[kind]}: mean ${mean(0).toFixed(1)} ms, now ${mean(1).toFixed(1)} ms`);
    say(
      `    now ÷ baseline: ${ratioOf([mean(0), mean(1)]).toFixed(2)}; by page, p10, p50 and p90: ${ratios.join(', ')}`,
    );
    const added = (one: Comparison): number => one[kind][1] - one[kind][0];
    for (const one of comparisons.toSorted((a, b) => added(b) - added(a)).slice(0, setting('LINES', 10))) {
      const cells = one[kind].map((ms) => ms.toFixed(1).padStart(8)).join('');
      say(`  ${cells}  ${one.page.path} (${one.page.role})`);
    }
  }
}
