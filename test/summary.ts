// What a test run prints last: counts and time by kind, each failure with its file, and the total.

export interface Failure {
  readonly file: string;
  readonly name: string;
  readonly reason: string;
}

export interface Result {
  readonly passed: number;
  readonly skipped: number;
  readonly failures: readonly Failure[];
}

export interface Run extends Result {
  readonly kind: string;
  readonly seconds: number;
  /** What the machine lacks, where whole files were skipped. */
  readonly skipReason?: string;
}

export function summary(runs: readonly Run[]): { text: string; succeeded: boolean } {
  const kinds = [...Map.groupBy(runs, (run) => run.kind)].map(([kind, own]) => {
    const { seconds, ...counts } = totalOf(own);
    const columns = Object.entries(counts).map(([word, count]) => `${String(count).padStart(6)} ${word}`);
    return `${kind.padEnd(14)} ${columns.join('')} ${seconds.toFixed(1).padStart(7)} s`;
  });
  const failures = runs.flatMap((run) =>
    run.failures.map(({ file, name, reason }) => `FAILED ${file} [${run.kind}] ${name}: ${reason}`),
  );
  const { passed, failed, skipped } = totalOf(runs);
  const lines = [
    '',
    ...kinds,
    ...new Set(runs.flatMap((run) => (run.skipReason ? `SKIPPED ${run.kind}, ${run.skipReason}` : []))),
    ...failures.sort(),
    `${skipped} skipped`,
    `${passed} passed, ${failed} failed`,
  ];
  return { text: `${lines.join('\n')}\n`, succeeded: failed === 0 && passed > 0 };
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
