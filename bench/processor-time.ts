// Processor time of other processes, on Linux.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { median } from './load.ts';

/** Seconds on the clock, and of user and system time. */
export interface Spent {
  readonly clock: number;
  readonly processor: number;
}

/** The fields of /proc/PID/stat that follow the name; none once the process has ended. */
function statOf(pid: number | string): number[] {
  try {
    return (readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1) ?? '').split(' ').map(Number);
  } catch {
    return [];
  }
}

/** With its threads, and the children that it has waited for. */
export function processorSeconds(pid: number | string): number {
  return statOf(pid)
    .slice(11, 15)
    .reduce((sum, ticks) => sum + ticks / 100, 0);
}

const parents = new Map<string, number | undefined>();

/** Of this process's children, alive or ended. */
export function childrenSeconds(): number {
  const { 13: user = 0, 14: system = 0 } = statOf('self');
  const all = existsSync('/proc') ? readdirSync('/proc') : [];
  return all
    .filter((pid) => parents.getOrInsertComputed(pid, () => statOf(pid)[1]) === process.pid)
    .reduce((sum, pid) => sum + processorSeconds(pid), (user + system) / 100);
}

/**
 * Times a process group from now, until the returned function is called. It is sampled, since nobody waits for some of its
 * processes, such as esbuild's: each may lose its last 50 ms.
 */
export function timeGroup(leader: number): () => Spent {
  const began = performance.now();
  const seconds = new Map<string, number>();
  const others = new Set<string>();
  const sample = (): void => {
    for (const pid of readdirSync('/proc').filter((name) => !others.has(name))) {
      const { 2: group, 11: user = 0, 12: system = 0 } = statOf(pid);
      if (group === leader) seconds.set(pid, (user + system) / 100);
      else others.add(pid);
    }
  };
  const timer = setInterval(sample, 50).unref();
  return () => {
    clearInterval(timer);
    sample();
    return {
      clock: (performance.now() - began) / 1000,
      processor: [...seconds.values()].reduce((sum, one) => sum + one, 0),
    };
  };
}

export function medianSpent(all: readonly Spent[]): Spent {
  return { clock: median(all.map((one) => one.clock)), processor: median(all.map((one) => one.processor)) };
}

export function spentText({ clock, processor }: Spent): string {
  return `${clock.toFixed(2)} (${processor.toFixed(2)})`;
}

export function ratioText(a: Spent, b: Spent): string {
  return spentText({ clock: a.clock / b.clock, processor: a.processor / b.processor });
}
