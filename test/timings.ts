// How long each test file took in a whole run. The runner starts the longest work first, and splits stories evenly.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import recorded from './timings.json' with { type: 'json' };

/** By kind, then by file: seconds in the tests, and seconds of set-up where the file has its own process. */
export type Timings = Record<string, Record<string, readonly number[]>>;

/** Files under half a second are not recorded, and new ones are usually short. */
const unknownSeconds = { shared: 0.5, apart: 20 };

export function recordedSeconds(label: string, file: string, apart = false): number {
  const parts = (recorded as Timings)[label]?.[file];
  return parts ? parts.reduce((sum, one) => sum + one) : unknownSeconds[apart ? 'apart' : 'shared'];
}

/** What `run-untracked.ts` measured; nothing if the process died. */
export function readTimes(file: string): Record<string, number> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Record<string, number>;
  } catch {
    return {};
  }
}

/** In the form of `timings.json`, which a copy of it replaces. */
export function writeTimings(folder: string, timings: Timings): void {
  const lines = (files: Timings[string]): string[] =>
    Object.entries(files)
      .map(([file, parts]) => [file, parts.map(Math.round)] as const)
      .filter(([, parts]) => parts.some((one) => one > 0))
      .map(([file, parts]) => `    ${JSON.stringify(file)}: [${parts.join(', ')}]`)
      .sort();
  const kinds = Object.entries(timings)
    .filter(([, files]) => lines(files).length > 0)
    .map(([label, files]) => `  ${JSON.stringify(label)}: {\n${lines(files).join(',\n')}\n  }`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'timings.json'), `{\n${kinds.sort().join(',\n')}\n}\n`);
}

/** Groups of about the same running time. Each is in alphabetical order. */
export function split(
  files: readonly string[],
  count: number,
  secondsOf: (file: string) => number,
): string[][] {
  const groups = Array.from({ length: count }, () => ({ seconds: 0, files: [] as string[] }));
  for (const file of files.toSorted((a, b) => secondsOf(b) - secondsOf(a))) {
    const shortest = groups.reduce((best, group) => (group.seconds < best.seconds ? group : best));
    shortest.seconds += secondsOf(file);
    shortest.files.push(file);
  }
  return groups.map((group) => group.files.sort()).filter((group) => group.length > 0);
}
