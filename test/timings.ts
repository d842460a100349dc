// How long each test file took in a whole run. The runner starts the longest work first, and splits stories evenly.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './kinds.ts';
import recorded from './timings.json' with { type: 'json' };

/** By kind, then by file: seconds in the tests, and seconds of set-up where the file has its own process. */
export type Timings = Record<string, Record<string, readonly number[]>>;

/** Times are rounded to the second. */
const leastSeconds = 0.2;

/** A file without a time takes the median of its kind. */
export function recordedSeconds(label: string, file: string, timings: Timings = recorded): number {
  const totalOf = (parts: readonly number[]): number => parts.reduce((sum, one) => sum + one);
  const ofKind = timings[label] ?? {};
  const own = ofKind[file];
  const times = (own ? [own] : Object.values(ofKind)).map(totalOf).sort((a, b) => a - b);
  return Math.max(leastSeconds, times[Math.floor(times.length / 2)] ?? 0);
}

/** What `run-untracked.ts` measured; nothing if the process died. */
export function readTimes(file: string): Record<string, number> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Record<string, number>;
  } catch {
    return {};
  }
}

export function readTimings(folder: string): Timings {
  const file = join(folder, 'timings.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Timings) : {};
}

/** A file that was not measured keeps its time. */
export function mergeTimings(earlier: Timings, measured: Timings): Timings {
  const labels = Object.keys({ ...earlier, ...measured });
  return Object.fromEntries(labels.map((label) => [label, { ...earlier[label], ...measured[label] }]));
}

/** Without the files that no longer exist. */
export function writeTimings(folder: string, timings: Timings): void {
  const lines = (files: Timings[string]): string[] =>
    Object.entries(files)
      .map(([file, parts]) => [file, parts.map(Math.round)] as const)
      .filter(([file]) => existsSync(join(root, file)))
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
