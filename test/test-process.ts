// Bundles test files, and runs some of them in one process of Node's test runner.
import { join } from 'node:path';
import { run } from 'node:test';
import { buildFolder, buildTests } from '../bin/build-scripts.mjs';
import { root } from './kinds.ts';
import { withSourceLines } from './source-lines.ts';
import type { Failure, Result } from './summary.ts';
import { withoutWasmInlining } from './v8-flags.ts';

export interface ProcessOptions {
  /** Only the tests whose name contains this text, in any case. */
  readonly name?: string | undefined;
  readonly nodeOptions?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly print?: (text: string) => void;
}

const longestFileMs = 20 * 60_000;
const longestReason = 400;
/** Pages are short-lived garbage: a larger young generation means fewer collections. */
const youngGeneration = ['--min-semi-space-size=32', '--max-semi-space-size=128'];

function builtName(file: string): string {
  return file.replaceAll('/', '+');
}

/** Answers the folder of the build. */
export async function bundleTests(files: readonly string[]): Promise<string> {
  const folder = buildFolder();
  const scripts = Object.fromEntries(files.map((file) => [builtName(file), file]));
  await buildTests(folder, { ...scripts, 'run-files': 'test/run-files.ts' });
  return folder;
}

/** Prints each file's time and each failure as they come. */
export async function runTestFiles(
  folder: string,
  files: readonly string[],
  { name, nodeOptions = [], env, print = (text) => process.stdout.write(text) }: ProcessOptions = {},
): Promise<Result> {
  const events = run({
    files: [join(folder, 'run-files.js')],
    argv: [JSON.stringify(files.map((file) => [file, `./${builtName(file)}.js`]))],
    execArgv: [...youngGeneration, ...withoutWasmInlining, ...nodeOptions],
    cwd: root,
    env: { ...process.env, ...env },
    timeout: longestFileMs,
    testNamePatterns: name ? [new RegExp(RegExp.escape(name), 'i')] : undefined,
  });
  const failures: Failure[] = [];
  const counts = { passed: 0, skipped: 0 };
  const unfinished = new Set(name ? [] : files);
  let file = files[0] ?? '';
  const fail = (test: string, cause: unknown): void => {
    const message = cause instanceof Error ? cause.message : String(cause);
    failures.push({ file, name: test, reason: message.replace(/\s+/g, ' ').trim().slice(0, longestReason) });
    print(`✖ ${test} — ${file}\n${withSourceLines((cause instanceof Error && cause.stack) || message)}\n`);
  };
  for await (const { type, data } of events) {
    if (type === 'test:dequeue' && files.includes(data.name)) file = data.name;
    if (type === 'test:stderr' || type === 'test:stdout') print(data.message);
    if (type === 'test:diagnostic' && data.message.startsWith('Error')) fail('after its test', data.message);
    if (type !== 'test:pass' && type !== 'test:fail') continue;
    const { error, type: testType, duration_ms: ms } = data.details;
    if (error && error.failureType !== 'subtestsFailed') fail(data.name, error.cause ?? error);
    if (data.nesting === 0) {
      unfinished.delete(data.name);
      if (testType === 'suite') print(`${error ? '✖' : '✔'} ${data.name} (${(ms / 1000).toFixed(1)} s)\n`);
    } else if (data.skip !== undefined || data.todo !== undefined) {
      counts.skipped += 1;
      print(`skipped: ${data.name} (${data.skip ?? data.todo})\n`);
    } else if (!error && testType !== 'suite') counts.passed += 1;
  }
  if (unfinished.size > 0) fail('the process ended early', `${unfinished.size} files did not finish`);
  return { ...counts, failures };
}
