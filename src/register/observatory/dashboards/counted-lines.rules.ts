// Who is in one of the territory's totals, who is not, and why.

import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import type { YearFigures } from '#register/actors/figures/data/figures.rules.ts';
import { latestKnown } from '#register/actors/figures/latest.rules.ts';
import {
  countsAsCompany,
  type MeasuredLine,
  type TerritoryMeasure,
} from '#register/actors/figures/measure.rules.ts';
import type { MeasuredActor } from '#register/actors/figures/measured-figures.rules.ts';
import type { apartReasons } from '#register/actors/figures/territory-definitions.rules.ts';
import { amountCounts } from '#register/actors/figures/territory-totals.rules.ts';
import { yearsOf } from '#register/actors/figures/totals.rules.ts';

export type ApartReason = keyof typeof apartReasons;

export interface CountedLine {
  readonly id: string;
  /** Null if it is in the total, or would be if its figure were known. */
  readonly reason: ApartReason | null;
  readonly figures: YearFigures | undefined;
}

type Measure = TerritoryMeasure<MeasuredActor>;
type Line = MeasuredLine<MeasuredActor>;

function apartReason({ standing }: Line): ApartReason {
  return standing === 'whole' || countsAsCompany(standing) ? 'inactive' : standing;
}

/** Every organisation, with the jobs that it brings. */
export function companyLines({ companies, apart }: Measure): CountedLine[] {
  return [
    ...companies.map((one) => ({ id: one.organisation.id, reason: null, figures: one.jobs?.figures })),
    ...apart.map((one) => ({ id: one.organisation.id, reason: apartReason(one), figures: undefined })),
  ];
}

export interface AskedTotal {
  readonly indicator: TypedIndicator;
  readonly year: number;
  readonly isLatest: boolean;
}

/** For a built-in indicator: the active companies, and the other organisations that have a figure. */
export function figureLines({ companies, apart }: Measure, asked: AskedTotal): CountedLine[] {
  const { indicator, year, isLatest } = asked;
  const { type } = indicator;
  const lineOf = (line: Line, isActiveCompany: boolean): CountedLine => {
    const { id, years, closedOn } = line.organisation;
    const { standing, jobs } = line;
    const figures = isLatest
      ? latestKnown({ years, activeUntil: closedOn }, indicator, year)
      : yearsOf(indicator, years).find((one) => one.year === year);
    const reason = standing === 'whole' ? null : standing;
    if (type === 'round' || type === 'turnover')
      return { id, figures, reason: amountCounts(type, standing) ? null : reason };
    if (jobs) return { id, figures: jobs.figures, reason: null };
    return { id, figures, reason: isActiveCompany ? reason : apartReason(line) };
  };
  return [
    ...companies.map((one) => lineOf(one, true)),
    ...apart.map((one) => lineOf(one, false)).filter((one) => one.figures),
  ];
}
