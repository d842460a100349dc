// The time to the first page, from a checkout and installed, on Linux. Options: TOTEM_BENCH_BASELINE, another checkout to time
// too; ROUNDS of first starts (1); RESTARTS (3); PACKAGE=0 leaves out the installed package.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { cleanEnvironment } from '../test/browser/start-app.ts';
import { installPackage } from '../test/harness/installed-package.ts';
import { medianSpent, ratioText, type Spent, spentText, timeGroup } from './processor-time.ts';

const rounds = Number(process.env['ROUNDS'] ?? 1);
const restarts = Number(process.env['RESTARTS'] ?? 3);
const sources = [
  'bin',
  'src',
  'migrations',
  'templates',
  'example',
  'docs/guides',
  'package.json',
  'tsconfig.json',
];

type Measure = 'build' | 'first start' | 'build and first start' | 'restart';

interface Launch {
  readonly name: string;
  readonly cwd: string;
  readonly command: readonly [string, ...string[]];
  readonly times: Map<Measure, Spent[]>;
}

/**
 * A start lasts from the command to the end of the first page. The first has an empty folder, and installs the example. The
 * build is the one that `npm install` runs in a new checkout. The launches take turns.
 */
export async function benchStarts(say: (line: string) => void): Promise<void> {
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  const installed = process.env['PACKAGE'] === '0' ? null : await installPackage();
  const scratch = mkdtempSync(join(tmpdir(), 'totem-starts-'));
  try {
    const launches = baseline ? [copyOf(baseline, 'baseline', scratch)] : [];
    launches.push(copyOf(fileURLToPath(new URL('../', import.meta.url)), 'checkout', scratch));
    if (installed) {
      const command = [installed.node, installed.program, 'start'] as const;
      launches.push({ name: 'package, totem start', cwd: installed.folder, command, times: new Map() });
    }
    for (let round = 0; round < rounds; round += 1)
      for (const launch of launches) await timeFirstStart(launch);
    for (let round = 0; round < restarts; round += 1)
      for (const launch of launches) note(launch, 'restart', await timeToFirstPage(launch));
    say(`Seconds: clock (processor), medians of ${rounds} first starts and ${restarts} restarts`);
    for (const [rank, { name, times }] of launches.entries())
      for (const [measure, all] of times) {
        const reference = baseline && rank > 0 && launches[0]?.times.get(measure);
        const ratio = reference
          ? `, ${ratioText(medianSpent(all), medianSpent(reference))} of the baseline`
          : '';
        say(`${name}: ${measure} ${spentText(medianSpent(all))}${ratio}`);
      }
  } finally {
    installed?.remove();
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** A copy, whose build can be deleted. */
function copyOf(checkout: string, name: string, scratch: string): Launch {
  const cwd = join(scratch, name);
  for (const source of sources) cpSync(join(checkout, source), join(cwd, source), { recursive: true });
  symlinkSync(resolve(checkout, 'node_modules'), join(cwd, 'node_modules'));
  return { name: `${name}, npm start`, cwd, command: ['npm', 'start', '--'], times: new Map() };
}

function note({ times }: Launch, measure: Measure, spent: Spent): Spent {
  times.set(measure, [...(times.get(measure) ?? []), spent]);
  return spent;
}

async function timeFirstStart(launch: Launch): Promise<void> {
  rmSync(join(launch.cwd, 'data'), { recursive: true, force: true });
  const build = launch.command[0] === 'npm' && note(launch, 'build', await timeBuild(launch.cwd));
  const { clock, processor } = note(launch, 'first start', await timeToFirstPage(launch));
  if (build)
    note(launch, 'build and first start', {
      clock: build.clock + clock,
      processor: build.processor + processor,
    });
}

async function timeBuild(cwd: string): Promise<Spent> {
  for (const made of ['dist', '.cache']) rmSync(join(cwd, made), { recursive: true, force: true });
  const child = spawn(process.execPath, ['bin/prepare.mjs'], { cwd, detached: true, stdio: 'inherit' });
  const spent = timeGroup(child.pid ?? -1);
  assert.equal((await once(child, 'exit'))[0], 0, `the build failed in ${cwd}`);
  return spent();
}

async function timeToFirstPage({ name, cwd, command: [program, ...args] }: Launch): Promise<Spent> {
  // In a process group of its own: npm's shell does not pass the signal that stops it.
  const child = spawn(program, [...args, '--port', '0', '--data', join(cwd, 'data')], {
    cwd,
    env: cleanEnvironment(),
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const spent = timeGroup(child.pid ?? -1);
  const closed = once(child, 'close');
  for await (const line of createInterface(child.stdout)) {
    const url = /http:\/\/localhost:\d+/.exec(line)?.[0];
    if (!url || child.pid === undefined) continue;
    try {
      const response = await fetch(url);
      if (!response.ok) throw new Error(`${name}: the first page answered ${response.status}`);
      assert.match(await response.text(), /Digital Grenoble/);
      return spent();
    } finally {
      process.kill(-child.pid, 'SIGTERM');
      await closed;
    }
  }
  throw new Error(`${name}: ended without giving an address`);
}
