// A labelled territory's results on one day: on its office's site, on its own, and in its annual report.

import type { PublicAward } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { PlanOutcome, PublicCommitment } from '#label/public.ts';
import type { TerritoryProgress } from '#network/public.ts';
import { type AwardLine, standingLines, totalAmounts } from '../core/awards.rules.ts';
import { declaredChange } from '../core/declared.rules.ts';
import { amountFigures, type Figure, fictitiousIf } from '../core/figure.rules.ts';
import type { LabelStatus } from '../core/label.rules.ts';
import { inPeriod, type Period } from '../core/period.rules.ts';
import {
  championsFigure,
  indicatorFigures,
  keptFigure,
  planFigures,
  splitFigures,
} from '../core/progress.rules.ts';

export interface LabelRecords {
  readonly period: Period;
  /** Of the page that shows them. */
  readonly path: string;
  readonly slug: string;
  readonly name: Said;
  /** Its other names, and the territories that it succeeded or that succeeded it. */
  readonly history?:
    | Readonly<Record<'otherNames' | 'predecessors' | 'successors', readonly string[]>>
    | undefined;
  /** Null before the label was given. */
  readonly label: LabelStatus | null;
  /** The office that was read, when it is another site. */
  readonly office: { readonly name: string; readonly url: string; readonly readOn: string } | null;
  readonly progress: TerritoryProgress | null;
  readonly commitments: readonly PublicCommitment[];
  /** Null unless its team publishes its progress. */
  readonly plan: PlanOutcome | null;
  /** Null when they are not known. */
  readonly awards: readonly AwardLine[] | null;
  readonly isRehearsal: boolean;
  /** The territory itself, and so all its figures. */
  readonly isFictitious?: boolean;
}

export interface LabelResults extends LabelRecords {
  readonly figures: readonly Figure[];
}

/** The real awards that an office published, as they stood at the end of a year. */
export function publishedLines(awards: readonly PublicAward[], year: number): AwardLine[] {
  return awards
    .filter((one) => one.standing === 'real')
    .map(({ beneficiary, title, day, url, years }) => ({
      beneficiary,
      title,
      day,
      href: url,
      ...totalAmounts(years.filter((one) => one.year <= year)),
      results: [],
    }));
}

/** Money or premises, as a council pledges, rather than a result. */
export function isPledgeOfMeans({ kind }: PublicCommitment): boolean {
  return kind === 'cash' || kind === 'in_kind';
}

const otherStandings = [
  ['commitmentsPartly', ['partly_kept']],
  ['commitmentsMissed', ['late', 'not_kept']],
] as const;

function unkeptFigures(commitments: readonly PublicCommitment[], href: string): Figure[] {
  return otherStandings.flatMap(([key, standings]) => {
    const value = commitments.filter(({ standing }) => standings.some((one) => one === standing)).length;
    return value > 0 ? { key, value, href } : [];
  });
}

export function labelResults(records: LabelRecords): LabelResults {
  const { period, path, progress, office } = records;
  const href = inPeriod(path, period);
  const awards = records.awards && standingLines(records.awards);
  const money = {
    href: `${href}#aides`,
    isFictitious: records.isRehearsal,
    ...(office && office.readOn < period.day && { date: office.readOn }),
  };
  return {
    ...records,
    awards,
    commitments: records.commitments.toSorted(
      (a, b) => Number(isPledgeOfMeans(b)) - Number(isPledgeOfMeans(a)),
    ),
    figures: fictitiousIf(records.isFictitious, [
      ...indicatorFigures('jobs', progress?.jobs, `${href}#indicateurs`, period.day),
      ...splitFigures(
        progress?.jobs.split,
        (part) => `${inPeriod(path, period, { part: part ?? 'all' })}#ecarts`,
      ),
      ...indicatorFigures('companies', progress?.companies, `${href}#indicateurs`, period.day),
      keptFigure(records.commitments, `${href}#engagements`),
      ...unkeptFigures(records.commitments, `${href}#engagements`),
      championsFigure(progress?.champions, progress?.url ?? null, period.day),
      ...amountFigures(awards && totalAmounts(awards), money),
      { ...money, key: 'awards', value: awards?.length ?? null },
      ...declaredChange(progress, `${href}#indicateurs`),
      ...(records.plan ? planFigures([records.plan]) : []),
    ]),
  };
}
