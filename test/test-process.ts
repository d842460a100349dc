// Runs test files in a process of their own.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildFolder, buildScripts } from '../bin/build-scripts.mjs';
import { loaderOptions } from '../bin/source-loader.mjs';
import { loadingMark } from './current-test.ts';
import type { Plan } from './plan.ts';
import { type Ended, runNode } from './run-node.ts';
import { type Result, readResult } from './summary.ts';
import { readTimes } from './timings.ts';
import { withoutWasmInlining } from './v8-flags.ts';

export interface Focus {
  /** Only the tests whose name contains this text, in any case. */
  readonly name?: string | undefined;
  /** Waits for a debugger. */
  readonly debug?: boolean;
}

export interface ProcessOptions extends Focus {
  readonly onProgress?: (filesDone: number) => void;
  readonly nodeOptions?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly plan?: Plan;
  /** Takes the process's output instead of stdout. */
  readonly print?: (text: string) => void;
  /** Kills the process, which then counts as a failure. */
  readonly stop?: AbortSignal | undefined;
}

export interface Outcome extends Ended {
  readonly result: Result;
  /** The seconds of each file's tests, without set-up. */
  readonly times: Record<string, number>;
}

const progressEveryMs = 5000;

export async function runTestFiles(
  title: string,
  files: readonly string[],
  { nodeOptions = [], env = {}, plan = {}, print, stop, onProgress, ...focus }: ProcessOptions = {},
): Promise<Outcome> {
  const folder = buildFolder();
  const counts = join(folder, 'counts.json');
  const times = join(folder, 'times.json');
  const planFile = join(folder, 'plan.json');
  const progress = setInterval(() => onProgress?.(Object.keys(readTimes(times)).length), progressEveryMs);
  try {
    writeFileSync(planFile, JSON.stringify(plan));
    writeFileSync(join(folder, 'files.json'), JSON.stringify(files));
    await buildForTests(folder);
    const options = [...nodeOptionsFor(folder, focus), ...nodeOptions, ...reporter(folder, 'count', counts)];
    const args = [...options, 'bin/run-source.mjs', 'test/run-untracked.ts', folder];
    const ended = await runNode(title, args, { ...env, TOTEM_TEST_PLAN: planFile }, print, stop);
    return { ...ended, result: readResult(counts, { title, code: ended.code }), times: readTimes(times) };
  } finally {
    clearInterval(progress);
    onProgress?.(files.length);
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Builds what Node loads by itself: the reporters, and Totem's threads and child processes. Answers their sources. */
export function buildForTests(folder: string): Promise<string[]> {
  return buildScripts(folder, { quiet: 'test/quiet-reporter.ts', count: 'test/count-reporter.ts' });
}

export function nodeOptionsFor(folder: string, { name, debug }: Focus): string[] {
  const patterns = name ? [`^${loadingMark}`, `/${name.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')}/i`] : [];
  return [
    ...loaderOptions,
    // Pages are short-lived garbage: a larger young generation means fewer collections.
    '--min-semi-space-size=32',
    '--max-semi-space-size=128',
    ...withoutWasmInlining,
    ...patterns.map((pattern) => `--test-name-pattern=${pattern}`),
    ...(debug ? ['--inspect-brk'] : []),
    ...reporter(folder, 'quiet', 'stdout'),
  ];
}

function reporter(folder: string, name: string, destination: string): string[] {
  return [
    `--test-reporter=${pathToFileURL(join(folder, `${name}.js`))}`,
    `--test-reporter-destination=${destination}`,
  ];
}
