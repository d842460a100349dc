import type { Application, Report } from './application.rules.ts';
import { acceptedReports, lastResult } from './application-state.rules.ts';
import { type MeasureName, measureNames } from './results.rules.ts';

export type TotalName = MeasureName | 'spent';
export type ReportedTotals = Pick<Report, 'results' | 'spentCents'>;

export const runningTotals: readonly TotalName[] = [...measureNames, 'spent'];

export interface FallingTotal {
  readonly name: TotalName;
  readonly before: number;
  readonly after: number;
}

/** From the last accepted report that gives it. */
export function lastTotal(application: Application, name: TotalName): { value: number; day: string } | null {
  if (name !== 'spent') return lastResult(application, name);
  const report = acceptedReports(application).findLast((one) => one.spentCents !== null);
  return report ? { value: Number(report.spentCents), day: report.day } : null;
}

/** The totals that are below the last accepted ones. Often the author gave one year's figures instead. */
export function fallingTotals(
  application: Application,
  { results, spentCents }: ReportedTotals,
): FallingTotal[] {
  const totals = { ...results, spent: spentCents === null ? undefined : Number(spentCents) };
  return runningTotals.flatMap((name) => {
    const [before, after] = [lastTotal(application, name)?.value, totals[name]];
    return before !== undefined && after !== undefined && after < before ? { name, before, after } : [];
  });
}
