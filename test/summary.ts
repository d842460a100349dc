// What a test run prints last: counts and time by kind, each failure with its file, and the total.
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Reported } from './count-reporter.ts';
import { recordedSeconds } from './timings.ts';

export interface Result {
  readonly passed: number;
  readonly skipped: number;
  /** Files that were not started before the deadline. Their tests are not among those passed. */
  readonly leftOut?: readonly string[];
  readonly failures: readonly { readonly file: string; readonly name: string; readonly reason?: string }[];
}

export interface Run extends Result {
  readonly label: string;
  readonly seconds: number;
  /** The part of it spent outside the tests: loading the code, databases, the program, a browser. */
  readonly setUpSeconds?: number;
  /** What the machine lacks, where whole files were skipped. */
  readonly skipReason?: string;
}

interface TestProcess {
  readonly title: string;
  readonly code: number;
}

/** Reads what `count-reporter.ts` wrote. A process that failed without naming a test, or wrote nothing, is one failure. */
export function readResult(path: string, { title, code }: TestProcess): Result {
  let reported: Reported;
  try {
    reported = JSON.parse(readFileSync(path, 'utf8')) as Reported;
  } catch {
    return { passed: 0, skipped: 0, failures: [{ file: title, name: `no result, exit code ${code}` }] };
  }
  const failures: Result['failures'][number][] = reported.failures;
  if (code !== 0 && failures.length === 0) failures.push({ file: title, name: `exit code ${code}` });
  return { passed: reported.passed, skipped: reported.skipped, failures };
}

export const leftOutList = 'test-results/left-out.txt';

export function summary(
  runs: readonly Run[],
  notes: readonly string[] = [],
): { text: string; succeeded: boolean } {
  const kinds = [...Map.groupBy(runs, (run) => run.label)].map(([label, own]) => {
    const { seconds, ...counts } = totalOf(own);
    const columns = Object.entries(counts).map(([word, count]) => `${String(count).padStart(5)} ${word}`);
    const setUp = own.reduce((total, run) => total + (run.setUpSeconds ?? 0), 0);
    const time = `${seconds.toFixed(1).padStart(7)} s${setUp > 0 ? `, set-up ${setUp.toFixed(1)} s` : ''}`;
    return `${label.padEnd(30)} ${columns.join('')} ${time}`;
  });
  const leftOut = [...Map.groupBy(runs, (run) => run.label)].flatMap(([label, own]) => {
    const files = own.flatMap((run) => run.leftOut ?? []);
    return files.length > 0 ? [`LEFT OUT ${files.length} files of ${label}: ${shortNames(files)}`] : [];
  });
  const failures = runs.flatMap((run) =>
    run.failures.map(
      ({ file, name, reason }) => `FAILED ${file} [${run.label}] ${name}${reason ? `: ${reason}` : ''}`,
    ),
  );
  const { passed, failed, skipped } = totalOf(runs);
  const lines = [
    '',
    ...kinds,
    ...notes,
    ...new Set(runs.flatMap((run) => (run.skipReason ? `SKIPPED ${run.label}, ${run.skipReason}` : []))),
    ...leftOut,
    ...failures.sort(),
    `${skipped} skipped`,
    `${passed} passed, ${failed} failed`,
  ];
  return { text: `${lines.join('\n')}\n`, succeeded: failed === 0 && passed > 0 };
}

/** How much of a kind ran. A story file of which only the core's stories ran does not count. */
export function shareLine(label: string, files: readonly string[], runs: readonly Run[]): string {
  const own = runs.filter((run) => run.label === label);
  const leftOut = new Set(own.flatMap((run) => run.leftOut ?? []));
  const ran = own.some((run) => run.skipReason) ? [] : files.filter((file) => !leftOut.has(file));
  const secondsOf = (some: readonly string[]): number =>
    some.reduce((sum, file) => sum + recordedSeconds(label, file), 0);
  const percent = Math.floor(100 * (secondsOf(ran) / secondsOf(files)));
  return `SHARE ${label}: ${ran.length} of ${files.length} files, ${percent}% by recorded time`;
}

/** Stories are named by their feature; `leftOutList` has every path. */
function shortNames(files: readonly string[]): string {
  const names = files.map((file) =>
    file.startsWith('src/') ? dirname(file).slice(4) : basename(file, '.test.ts'),
  );
  return [...new Set(names)].sort().join(', ');
}

function totalOf(runs: readonly Run[]): Record<'passed' | 'failed' | 'skipped' | 'seconds', number> {
  const sum = (value: (run: Run) => number): number => runs.reduce((total, run) => total + value(run), 0);
  return {
    passed: sum((run) => run.passed),
    failed: sum((run) => run.failures.length),
    skipped: sum((run) => run.skipped),
    seconds: sum((run) => run.seconds),
  };
}
