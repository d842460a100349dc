// What the harness asks of the test under way, and of its process.
import { getTestContext } from 'node:test';

/** What to close once every file of this process has run. An `after` hook would belong to the first file. */
export const afterAllFiles: (() => Promise<void>)[] = [];

/**
 * For one check among others: false if something is `missing` for it. The test goes on and can still fail, but is
 * counted as skipped.
 */
export function canCheck(missing: string | false): boolean {
  if (missing === false) return true;
  const test = getTestContext();
  if (test && 'skip' in test) test.skip(missing);
  else process.stderr.write(`skipped a check: ${missing}\n`);
  return false;
}
