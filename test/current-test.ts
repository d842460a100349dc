// What the harness and the runner tell each other: the file being loaded, and the time that the test under way spent on set-up.

/** Starts the name of the test that stands for loading a file. It is counted only when it fails. */
export const loadingMark = 'load file ';

/** The name of the test that ends a run of `--watch`. */
export const endMark = `${loadingMark}(none left)`;

/** `file` is the test file whose tests are being declared, from the root. */
export const loading = { file: '' };

let setUpMs = 0;

export async function asSetUp<T>(work: () => Promise<T>): Promise<T> {
  const started = performance.now();
  return work().finally(() => {
    setUpMs += performance.now() - started;
  });
}

export function takeSetUpMs(): number {
  const taken = setUpMs;
  setUpMs = 0;
  return taken;
}

/** The test under way. Null between tests, and with `--watch` or `--debug`. */
export const running: { test: { skip(reason: string): void } | null } = { test: null };

/**
 * For one check among others: false if something is `missing` for it. The test goes on and can still fail, but is
 * counted as skipped.
 */
export function canCheck(missing: string | false): boolean {
  if (missing === false) return true;
  if (running.test) running.test.skip(missing);
  else process.stderr.write(`skipped a check: ${missing}\n`);
  return false;
}
