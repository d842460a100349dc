import type { Application } from './application.rules.ts';
import { lastResult } from './application-state.rules.ts';
import { type MeasureName, measureNames, type Results } from './results.rules.ts';

export interface FallingTotal {
  readonly name: MeasureName;
  readonly before: number;
  readonly after: number;
}

/** The results that are below the last accepted ones. Often the author gave one year's figures instead of the totals. */
export function fallingTotals(application: Application, results: Results): FallingTotal[] {
  return measureNames.flatMap((name) => {
    const [before, after] = [lastResult(application, name)?.value, results[name]];
    return before !== undefined && after !== undefined && after < before ? { name, before, after } : [];
  });
}
