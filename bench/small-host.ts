// The example on the embedded database, with the manual's options for 512 MB: its peaks, and its heap after several imports.
// Options: TOTEM_BENCH_BASELINE (another installed checkout to measure too), TOTEM_BENCH_NODE, PARTS (files,peaks,heap), ROUNDS (3, of files).
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { exampleId } from '#kit/base/ids.ts';
import { visitorAt } from '../test/harness/http-visitor.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { backupJob } from './job-memory-backup.ts';
import { watchChildren } from './job-memory-site.ts';
import { inTurns, median } from './load.ts';
import { type Launch, launch, type Program, untilIdle } from './peer-side.ts';
import { importRealRows, openPages, readRealRows } from './real-companies.ts';

type Say = (line: string) => void;

const root = fileURLToPath(new URL('../', import.meta.url));
const node = process.env['TOTEM_BENCH_NODE'] ?? process.execPath;
const parts = process.env['PARTS'] ?? 'files,peaks,heap';
const rounds = Number(process.env['ROUNDS'] ?? 3);
export const smallHostOptions = ['--max-old-space-size=256', '--max-semi-space-size=4'];
const heapProbe = ['--expose-gc', `--import=${new URL('./heap-probe.mjs', import.meta.url)}`];
const pages = ['/mon-espace', '/', '/acteurs', '/territoire/acteurs', '/acteurs/tableau', '/acteurs/carte'];
const dossierPdf = '/candidatures/digital-grenoble-repetition/dossier.pdf';

export async function benchSmallHost(say: Say): Promise<void> {
  if (process.platform !== 'linux') return say('small-host: measured on Linux only');
  const rows = readRealRows();
  if (!rows) return say('small-host: skipped, ../shared/data/startup_lists is not here');
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  const checkouts = Object.entries({ checkout: root, ...(baseline && { baseline }) });
  // A checkout is built at its first command. A host is given the built package.
  for (const [, cwd] of checkouts) execFileSync(node, ['bin/totem.mjs', '--help'], { cwd });
  if (parts.includes('files')) {
    const peaks = await inTurns(checkouts, rounds, ([, cwd]) => peakOfFiveFiles(cwd, rows));
    for (const [at, all] of peaks.entries())
      say(
        `${checkouts[at]?.[0]}: five files of 400 rows and their pages: peak ${median(all)} MB (target: 500); each round: ${all.join(', ')}`,
      );
  }
  if (/peaks|heap/.test(parts))
    for (const [name, cwd] of checkouts) await measureCheckout((line) => say(`${name}: ${line}`), cwd, rows);
}

/** After a first start, without a compile cache, which leaves more in memory than a later one. */
async function peakOfFiveFiles(cwd: string, rows: readonly string[][]): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-small-host-'));
  const order = launchOf(cwd, join(folder, 'data'));
  const program = await launch({
    ...order,
    env: { ...order.env, NODE_COMPILE_CACHE: join(folder, 'cache') },
  });
  try {
    const lead = await enter(program, 'territory-lead');
    return await peakDuring(program, async () => {
      for (let file = 0; file < 5; file += 1) {
        await importRealRows(lead, rows, file * 400, 400);
        await openPages(lead, ['/', '/acteurs/tableau', '/acteurs/carte']);
      }
    });
  } finally {
    await program.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

export async function peakDuring(program: Program, work: () => Promise<unknown>): Promise<number> {
  // Sets the peak back to the present resident size.
  writeFileSync(`/proc/${program.pid}/clear_refs`, '5');
  const isOver = new AbortController();
  const withChildren = watchChildren(program, isOver.signal);
  await work().finally(() => isOver.abort());
  return Math.round(Math.max(program.peakMegabytes(), withChildren.peak));
}

async function measureCheckout(say: Say, cwd: string, rows: readonly string[][]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-small-host-'));
  const [data, copy] = [join(folder, 'data'), join(folder, 'copy')];
  try {
    const program = await firstStart(say, launchOf(cwd, data));
    try {
      await untilIdle(program);
      cpSync(data, copy, { recursive: true, filter: (path) => !/\.(sock|lock)$/.test(path) });
      if (parts.includes('peaks')) await measurePeaks(say, program, rows);
    } finally {
      await program.stop();
    }
    if (!parts.includes('heap')) return;
    const later = await launch(launchOf(cwd, copy, heapProbe));
    await measureHeap(say, later, rows).finally(later.stop);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export function launchOf(cwd: string, data: string, more: readonly string[] = []): Launch {
  const args = [...smallHostOptions, ...more, 'bin/totem.mjs', 'start', '--data', data];
  return { node, args, cwd, env: { LOG_LEVEL: 'warn' }, ready: '/readyz' };
}

async function firstStart(say: Say, order: Launch): Promise<Program> {
  const isOver = new AbortController();
  let withChildren = { peak: 0 };
  const spawned = (pid: Program['pid']): void => {
    withChildren = watchChildren({ pid }, isOver.signal);
  };
  const program = await launch({ ...order, spawned }).finally(() => isOver.abort());
  sayPeak(say, 'first start', Math.max(program.peakMegabytes(), withChildren.peak));
  return program;
}

function sayPeak(say: Say, step: string, megabytes: number): void {
  say(`${step}: peak ${Math.round(megabytes)} MB (target: 537)`);
}

async function enter({ url }: Program, mandate: string): Promise<Visitor> {
  const visitor = visitorAt(url);
  await visitor.post('/entrer-comme', { mandate: exampleId(`mandate/${mandate}`) });
  return visitor;
}

async function measurePeaks(say: Say, program: Program, rows: readonly string[][]): Promise<void> {
  const measure = async (step: string, work: () => Promise<unknown>): Promise<void> =>
    sayPeak(say, step, await peakDuring(program, work));
  const lead = await enter(program, 'territory-lead');
  await measure('importing 2,000 companies', () => importRealRows(lead, rows, 0, 2000));
  await measure('their pages', () => openPages(lead, pages));
  await measure('a dossier’s PDF', () => lead.download(dossierPdf));
  const backup = backupJob({ size: '', needs: [] });
  const browsers = { lead, stranger: lead, signInAgain: () => enter(program, 'administrator') };
  await backup.prepare?.(browsers);
  await measure('a backup and its check', async () => (await backup.run(browsers))());
}

async function measureHeap(say: Say, program: Program, rows: readonly string[][]): Promise<void> {
  const lead = await enter(program, 'territory-lead');
  await openPages(lead, pages);
  const sizes = [await heapMegabytes(program)];
  for (let round = 0; round < 5; round += 1) {
    await importRealRows(lead, rows, round * 300, 300);
    await openPages(lead, pages);
    sizes.push(await heapMegabytes(program));
  }
  const ratio = (sizes.at(-1) ?? 0) / (sizes[0] ?? 1);
  say(`heap after five imports ÷ before: ${ratio.toFixed(2)} (target: 1.5); ${sizes.join(', ')} MB`);
}

async function heapMegabytes(program: Program): Promise<number> {
  await untilIdle(program);
  const printed = (): RegExpMatchArray[] => [...program.output().matchAll(/heap-bytes (\d+)/g)];
  const before = printed().length;
  process.kill(program.pid ?? assert.fail('no process'), 'SIGUSR2');
  while (printed().length === before) {
    assert.ok(program.isRunning(), program.output().slice(-500));
    await sleep(100);
  }
  return Math.round(Number(printed().at(-1)?.[1]) / 1e6);
}
