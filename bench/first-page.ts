// From the launch to the first pages, with 20 companies and with many, on Linux. Options: TOTEM_BENCH_BASELINE, an earlier
// checkout that takes turns with this one on copies of the same data; COMPANIES (10,000); ROUNDS (3).
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'node-html-parser';
import { type FilledSite, fillSite, startIn } from './first-page-site.ts';
import { nameOf } from './import-file.ts';
import { medianSpent, processorSeconds, ratioText, type Spent, spentText } from './processor-time.ts';

const root = fileURLToPath(new URL('../', import.meta.url));
const few = 20;
const many = Number(process.env['COMPANIES'] ?? 10_000);
const rounds = Number(process.env['ROUNDS'] ?? 3);
const stages = ['launch', 'workspace', 'home', 'selection'] as const;

type Stage = (typeof stages)[number];
/** Each counted from the launch. */
type Round = Record<Stage, Spent>;
type Say = (line: string) => void;

interface Site extends FilledSite {
  readonly checkout: string;
  readonly companies: number;
  readonly folder: string;
  readonly rounds: Round[];
}

export async function benchFirstPage(say: Say): Promise<void> {
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  const checkouts = baseline ? [baseline, root] : [root];
  const scratch = mkdtempSync(join(tmpdir(), 'totem-first-page-'));
  try {
    const small = await sitesOf(checkouts, few, join(scratch, 'small'));
    const large = await sitesOf(checkouts, many, join(scratch, 'large'));
    for (let round = 0; round < rounds; round += 1)
      for (const site of [...small, ...large]) site.rounds.push(await timePages(site));
    for (const [rank, site] of small.entries()) {
      say(
        `${site.checkout === root ? 'This checkout' : 'Baseline'}: clock (processor), medians of ${rounds}`,
      );
      report(say, site, large[rank] as Site);
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** The first checkout enters the data. Each then serves its copy once, untimed, which builds the program and upgrades the data. */
async function sitesOf(checkouts: readonly string[], companies: number, original: string): Promise<Site[]> {
  const filled = await fillSite(checkouts[0] ?? root, original, companies);
  const sites: Site[] = [];
  for (const [rank, checkout] of checkouts.entries()) {
    const site = { ...filled, checkout, companies, folder: `${original}-${rank}`, rounds: [] };
    cpSync(original, site.folder, { recursive: true });
    await timePages(site);
    sites.push(site);
  }
  return sites;
}

async function timePages({ checkout, folder, cookie, companies, selectionPath }: Site): Promise<Round> {
  const began = performance.now();
  const program = await startIn(checkout, folder);
  const spent = (): Spent => ({
    clock: (performance.now() - began) / 1000,
    processor: processorSeconds(program.pid ?? 0),
  });
  const checks: (() => void)[] = [];
  const read = async (path: string, headers: Record<string, string>, expected: RegExp): Promise<Spent> => {
    const { status, body } = await program.line.get(path, headers);
    assert.equal(status, 200, path);
    checks.push(() =>
      assert.match(parse(body.toString()).querySelector('body')?.structuredText ?? '', expected),
    );
    return spent();
  };
  try {
    const count = companies.toLocaleString('en').replaceAll(',', '\\s');
    const round = {
      launch: spent(),
      workspace: await read('/mon-espace', { cookie }, /Anna \(fictive\)/),
      home: await read('/', {}, new RegExp(`(?<!\\d)${count}(?!\\d)`)),
      selection: await read(selectionPath, { cookie }, new RegExp(nameOf(0))),
    };
    for (const check of checks) check();
    return round;
  } finally {
    await program.stop();
  }
}

function report(say: Say, small: Site, large: Site): void {
  const at = (site: Site, stage: Stage): Spent => medianSpent(site.rounds.map((round) => round[stage]));
  for (const site of [small, large])
    say(
      `  Seconds with ${site.companies}: ${stages.map((stage) => `${stage} ${spentText(at(site, stage))}`).join(', ')}`,
    );
  say(`  Workspace, ${many} ÷ ${few}: ${ratioText(at(large, 'workspace'), at(small, 'workspace'))}; aim 1.2`);
  say(
    `  Workspace and home with ${few} ÷ launch: ${ratioText(at(small, 'home'), at(small, 'launch'))}; aim 1.8`,
  );
  say(
    `  Those and a selection with ${many} ÷ launch: ${ratioText(at(large, 'selection'), at(large, 'launch'))}; aim 4.2`,
  );
}
