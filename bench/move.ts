// The first start on a data folder of release 0.11, with the manual's options for 512 MB: the move, then the site.
// Options: TOTEM_BENCH_BASELINE (an installed checkout of 0.11, whose example is moved), or FOLDER (a data folder, which is copied).
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { embeddedBytes } from '#cli/embedded-folder.ts';
import { watchChildren } from './job-memory-site.ts';
import { launch, type Program } from './peer-side.ts';
import { processorSeconds } from './processor-time.ts';
import { launchOf } from './small-host.ts';

const root = fileURLToPath(new URL('../', import.meta.url));

export async function benchMove(say: (line: string) => void): Promise<void> {
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  const given = process.env['FOLDER'];
  if (process.platform !== 'linux') return say('move: measured on Linux only');
  if (!baseline && !given) return say('move: skipped, set TOTEM_BENCH_BASELINE or FOLDER');
  const data = mkdtempSync(join(tmpdir(), 'totem-move-'));
  try {
    if (given) cpSync(given, data, { recursive: true });
    else if (baseline) await (await launch(launchOf(baseline, data))).stop();
    // A checkout is built at its first command. A host is given the built package.
    execFileSync(process.execPath, ['bin/totem.mjs', '--help'], { cwd: root });
    say(`move: a database of ${Math.round((await embeddedBytes(data)) / 1e6)} MB`);
    say(`first start: ${await measureStart(data)}`);
    say(`next start: ${await measureStart(data)}`);
  } finally {
    rmSync(data, { recursive: true, force: true });
  }
}

async function measureStart(data: string): Promise<string> {
  const isOver = new AbortController();
  let withChildren = { peak: 0 };
  const spawned = (pid: Program['pid']): void => {
    withChildren = watchChildren({ pid }, isOver.signal);
  };
  const began = performance.now();
  const program = await launch({ ...launchOf(root, data), spawned }).finally(() => isOver.abort());
  const clock = ((performance.now() - began) / 1000).toFixed(1);
  const processor = processorSeconds(program.pid ?? 0).toFixed(1);
  const peak = Math.round(Math.max(program.peakMegabytes(), withChildren.peak));
  await program.stop();
  return `${clock} s (processor ${processor} s), peak ${peak} MB (target: 537), ${Math.round(withChildren.peak)} MB beside a child process`;
}
