// Resident memory with the example, after a first start and a later one. Option: TOTEM_BENCH_NODE, another Node to run Totem on.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { cleanEnvironment } from '../test/browser/start-app.ts';

const totem = fileURLToPath(new URL('../bin/totem.mjs', import.meta.url));
const pages = ['/', '/acteurs', '/acteurs/carte', '/conseil', '/financements', '/journal'];

/** Resident memory of the example on the embedded database, ten seconds after six pages. TOTEM_BENCH_NODE names another Node. */
export async function benchIdleMemory(say: (line: string) => void): Promise<void> {
  if (process.platform !== 'linux') return say('idle memory: measured on Linux only');
  const data = mkdtempSync(join(tmpdir(), 'totem-memory-'));
  try {
    const [first, later] = [await idleMegabytes(data), await idleMegabytes(data)];
    say(
      `idle memory on the embedded database: ${first} MB after the first start, ${later} MB after a later one`,
    );
  } finally {
    rmSync(data, { recursive: true, force: true });
  }
}

async function idleMegabytes(data: string): Promise<number> {
  const node = process.env['TOTEM_BENCH_NODE'] ?? process.execPath;
  const child = spawn(node, [totem, 'start', '--port', '0', '--data', data], {
    env: cleanEnvironment(),
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const ended = once(child, 'exit');
  try {
    for await (const line of createInterface(child.stdout)) {
      const url = /http:\/\/localhost:\d+/.exec(line)?.[0];
      if (!url) continue;
      for (const page of pages) await (await fetch(url + page)).text();
      await wait(10_000);
      const kibibytes = /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1];
      return Math.round((Number(kibibytes) * 1024) / 1e6);
    }
    throw new Error('Totem ended without giving an address');
  } finally {
    child.kill();
    await ended;
  }
}
