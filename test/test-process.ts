// Builds test files into one script, and runs it in a process of its own.
import { rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildFolder, buildScripts } from '../bin/build-scripts.mjs';
import { root } from './kinds.ts';
import type { Plan } from './plan.ts';
import { type Ended, runNode } from './run-node.ts';
import { type Result, readResult } from './summary.ts';
import { readTimes } from './timings.ts';
import { withoutWasmInlining } from './v8-flags.ts';

interface Options {
  readonly nodeOptions?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly plan?: Plan;
  /** Takes the process's output instead of stdout. */
  readonly print?: (text: string) => void;
}

export interface Outcome extends Ended {
  readonly result: Result;
  /** The seconds of each file's tests, without set-up. */
  readonly times: Record<string, number>;
}

/** Pages are short-lived garbage: a larger young generation means fewer collections. */
export const testNodeOptions: readonly string[] = ['--max-semi-space-size=128', ...withoutWasmInlining];

export async function runTestFiles(
  title: string,
  files: readonly string[],
  { nodeOptions = [], env = {}, plan = {}, print }: Options = {},
): Promise<Outcome> {
  const folder = buildFolder();
  const [counts, times, planFile] = [
    join(folder, 'counts.json'),
    join(folder, 'times.json'),
    join(folder, 'plan.json'),
  ];
  const reporter = (name: string, destination: string): string[] => [
    `--test-reporter=${pathToFileURL(join(folder, `${name}.js`))}`,
    `--test-reporter-destination=${destination}`,
  ];
  try {
    writeFileSync(planFile, JSON.stringify(plan));
    writeFileSync(join(folder, 'entry.mjs'), entryText(files, times));
    await buildScripts(folder, {
      tests: join(folder, 'entry.mjs'),
      quiet: 'test/quiet-reporter.ts',
      count: 'test/count-reporter.ts',
    });
    const reporters = [...reporter('quiet', 'stdout'), ...reporter('count', counts)];
    const args = [...testNodeOptions, ...nodeOptions, ...reporters, join(folder, 'tests.js')];
    const ended = await runNode(title, args, { ...env, TOTEM_TEST_PLAN: planFile }, print);
    return { ...ended, result: readResult(counts, { title, code: ended.code }), times: readTimes(times) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function entryText(files: readonly string[], timesFile: string): string {
  const quoted = (path: string): string => JSON.stringify(resolve(root, path));
  const loaders = files.map((file) => `[${JSON.stringify(file)}, () => import(${quoted(file)})]`);
  return `import '../../../bin/script-start.mjs';
    import { runFiles } from ${quoted('test/run-untracked.ts')};
    await runFiles([${loaders.join(',\n')}], ${quoted(timesFile)});`;
}
