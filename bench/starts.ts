// The time to the first page, from a checkout and installed. Option: TOTEM_BENCH_BASELINE, another checkout to time too.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { cleanEnvironment } from '../test/browser/start-app.ts';
import { installPackage } from '../test/harness/installed-package.ts';
import { median } from './load.ts';

const runs = 7;

interface Launch {
  readonly name: string;
  readonly cwd: string;
  readonly command: readonly [string, ...string[]];
}

/**
 * From the command to the end of the first page. Cold: an empty folder, migrated and given the example. Warm: the same
 * folder again. TOTEM_BENCH_BASELINE names another installed checkout to compare with; the launches take turns.
 */
export async function benchStarts(say: (line: string) => void): Promise<void> {
  const installed = await installPackage();
  const baseline = process.env['TOTEM_BENCH_BASELINE'];
  const npmStart = ['npm', 'start', '--'] as const;
  const launches: Launch[] = [
    ...(baseline ? [{ name: 'baseline, npm start', cwd: baseline, command: npmStart }] : []),
    { name: 'checkout, npm start', cwd: fileURLToPath(new URL('../', import.meta.url)), command: npmStart },
    {
      name: 'package, totem start',
      cwd: installed.folder,
      command: [installed.node, installed.program, 'start'],
    },
  ];
  const timed = launches.map((launch, rank) => ({
    launch,
    data: join(installed.folder, `data-${rank}`),
    seconds: [] as number[],
  }));
  try {
    for (let run = 0; run <= runs; run += 1) {
      for (const { launch, data, seconds } of timed) seconds.push(await timeToFirstPage(launch, data));
    }
  } finally {
    installed.remove();
  }
  const reference = median(timed[0]?.seconds.slice(1) ?? []);
  for (const { launch, seconds } of timed) {
    const warm = median(seconds.slice(1));
    const ratio = baseline ? `, ${(warm / reference).toFixed(2)} of the baseline` : '';
    say(
      `${launch.name}: cold start to first page ${seconds[0]?.toFixed(1)} s; warm ${warm.toFixed(2)} s (median of ${runs})${ratio}`,
    );
  }
}

async function timeToFirstPage(
  { name, cwd, command: [program, ...args] }: Launch,
  data: string,
): Promise<number> {
  const started = performance.now();
  // In a process group of its own: npm's shell does not pass the signal that stops it.
  const child = spawn(program, [...args, '--port', '0', '--data', data], {
    cwd,
    env: cleanEnvironment(),
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const closed = once(child, 'close');
  for await (const line of createInterface(child.stdout)) {
    const url = /http:\/\/localhost:\d+/.exec(line)?.[0];
    if (!url || child.pid === undefined) continue;
    try {
      const response = await fetch(url);
      if (!response.ok) throw new Error(`${name}: the first page answered ${response.status}`);
      await response.text();
      return (performance.now() - started) / 1000;
    } finally {
      process.kill(-child.pid, 'SIGTERM');
      await closed;
    }
  }
  throw new Error(`${name}: ended without giving an address`);
}
