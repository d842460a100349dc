// The seeds of the property tests that play stories.
import { spawnSync } from 'node:child_process';

/** `TOTEM_TEST_SEED` alone if it is set. Otherwise the test's usual seed, then the one that `npm run test:all` takes from the commit. */
export function seedsToPlay(usual: number, env: NodeJS.ProcessEnv = process.env): number[] {
  const { TOTEM_TEST_SEED: asked, TOTEM_TEST_COMMIT_SEED: ofCommit } = env;
  if (asked) return [Number(asked)];
  return ofCommit ? [usual, Number(ofCommit)] : [usual];
}

/** The start of the commit's hash, as a number. Null outside a git checkout. */
export function commitSeed(folder: string): number | null {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: folder, encoding: 'utf8' });
  return status === 0 ? Number.parseInt(stdout.slice(0, 7), 16) : null;
}
