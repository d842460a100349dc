// Claimed, rejected and accepted costs. Every page, document and export reads them here.
import type { Said } from '#kit/base/i18n.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import type { Application, CostRejection, Report } from './application.rules.ts';

export interface CostFigures {
  readonly claimed: Cents;
  readonly rejected: Cents;
  readonly accepted: Cents;
}

export interface CostLine extends CostFigures {
  readonly label: Said;
  /** In the application's budget; null for a line that it does not have. */
  readonly planned: Cents | null;
  /** Of the rejection. */
  readonly reason: string | null;
}

export interface Costs extends CostFigures {
  readonly lines: readonly CostLine[];
}

const wholeLabel = { fr: 'Ensemble des dépenses', en: 'All costs' };

/** The costs of a report, with the rejections in force unless others are given. Null if it claims none: a progress report only informs. */
export function costsOf(
  report: Report,
  rejections: readonly CostRejection[] = report.costReviews.at(-1)?.rejections ?? [],
): Costs | null {
  const { spentCents, kind, costs } = report;
  if (spentCents === null || kind === 'progress') return null;
  const lines = (costs ?? [{ label: wholeLabel, cents: spentCents, plannedCents: null }]).map(
    ({ label, cents, plannedCents }, index): CostLine => {
      const rejection = rejections.find((one) => one.line === index + 1);
      const [claimed, rejected] = [BigInt(cents), BigInt(rejection?.cents ?? 0)];
      const planned = plannedCents === null ? null : BigInt(plannedCents);
      return {
        label,
        planned,
        claimed,
        rejected,
        accepted: claimed - rejected,
        reason: rejection?.reason ?? null,
      };
    },
  );
  const rejected = sumCents(lines.map((one) => one.rejected));
  return { lines, claimed: spentCents, rejected, accepted: spentCents - rejected };
}

/** Reports count from the beginning of the project, so the last accepted one that claims costs gives those of the award. */
export function lastCostReport({ reports }: Application): Report | null {
  return (
    reports.findLast(
      (one) => one.review?.outcome === 'accepted' && one.kind !== 'progress' && one.spentCents !== null,
    ) ?? null
  );
}

export function awardCosts(application: Application): Costs | null {
  const report = lastCostReport(application);
  return report && costsOf(report);
}

/** The most of the accepted costs that the award pays, in hundredths of a per cent. Null where costs do not limit it. */
export function costShare({ call, instrument }: Application): number | null {
  return call.rules.costShareMax ?? (instrument === 'grant' ? 10_000 : null);
}

/** The standing validations and releases that came with a report's acceptance or its corrections. */
export function entriesOfReview({ entries }: Application, report: Report): Application['entries'] {
  const keys = report.costReviews.map((one) => one.entryKey);
  const standing = entries.filter(
    (one) => !one.reverses && !one.reversedBy && (one.kind === 'validation' || one.kind === 'decommitment'),
  );
  const linked = standing.filter((one) => keys.includes(one.key.replace(/\/\d+$/, '')));
  if (!report.review || report.costReviews[0]?.version === 1) return linked;
  // Accepted before costs were reviewed: it posted one validation, the last of its tranche on that day.
  const first = entries.findLast(
    (one) =>
      one.kind === 'validation' &&
      !one.reverses &&
      one.trancheId === report.trancheId &&
      one.day === report.review?.day &&
      !keys.includes(one.key.replace(/\/\d+$/, '')),
  );
  return [...standing.filter((one) => one === first), ...linked];
}

/** Changes with the acceptance and with each correction. A form sends it back, to show which one its author saw. */
export function reviewVersion({ id, review, costReviews }: Report): string {
  return review ? `${id}/${costReviews.at(-1)?.version ?? 1}` : id;
}
