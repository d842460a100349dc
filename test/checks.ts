// The checks of the source. Each counts as one test.
import { join } from 'node:path';
import { root } from './kinds.ts';
import type { Job } from './pool.ts';
import { runNode } from './run-node.ts';
import type { Run } from './summary.ts';

export interface Check {
  readonly label: string;
  /** From `node_modules`. */
  readonly script: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly seconds: number;
}

/** Those of `npm test`. */
export const quickChecks: readonly Check[] = [
  {
    label: 'types (tsc)',
    script: 'typescript/bin/tsc',
    // One checker takes a quarter less processor time than four, which repeat each other's work.
    args: ['-p', 'tsconfig.json', '--checkers', '1'],
    // Fewer collections by Go: a quarter less processor time, for a fifth more memory.
    env: { GOGC: '300', GOMEMLIMIT: '2GiB' },
    // First, so that an error shows early.
    seconds: 1e6,
  },
  { label: 'lint (Biome)', script: '@biomejs/biome/bin/biome', args: ['check', '.'], seconds: 10 },
  { label: 'unused code (Knip)', script: 'knip/bin/knip.js', args: [], seconds: 10 },
];

export const otherChecks: readonly Check[] = [
  {
    label: 'used only by tests (Knip)',
    script: 'knip/bin/knip.js',
    args: ['--production', '--include', 'files,exports'],
    seconds: 10,
  },
];

export function checkJob({ label, script, args, env = {}, seconds }: Check, report: (run: Run) => void): Job {
  return {
    seconds,
    run: async () => {
      const ended = await runNode(label, [join(root, 'node_modules', script), ...args], env);
      const failures = ended.code === 0 ? [] : [{ file: label, name: `exit code ${ended.code}` }];
      report({ label, seconds: ended.seconds, passed: 1 - failures.length, skipped: 0, failures });
    },
  };
}
