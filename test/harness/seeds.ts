// The seeds of the property tests that play stories.

/** `TOTEM_TEST_SEED` alone if it is set. Otherwise the test's usual seed, then the one that `npm run test:all` takes from the commit. */
export function seedsToPlay(usual: number, env: NodeJS.ProcessEnv = process.env): number[] {
  const { TOTEM_TEST_SEED: asked, TOTEM_TEST_COMMIT_SEED: ofCommit } = env;
  if (asked) return [Number(asked)];
  return ofCommit ? [usual, Number(ofCommit)] : [usual];
}
