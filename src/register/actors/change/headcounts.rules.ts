// Which public headcount stands for a company in a year, or stood for it on a day.
import { timeOfId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { YearFigures } from '../figures/data/figures.rules.ts';
import { headcountIn } from '../figures/data/headcount-choice.rules.ts';
import { isActiveOn } from '../figures/measure.rules.ts';
import { type SourcedHeadcount, sourcedHeadcounts } from '../figures/measured-figures.rules.ts';
import type { ComparedCompany, Measured } from './split.rules.ts';

export interface Headcount extends Measured {
  /** The day on which it entered the directory, where that is known. */
  readonly enteredOn: string | null;
}

export interface Employer {
  readonly slug: string;
  readonly name: string;
  readonly siren: string | null;
  readonly foundedOn: PartialDate | null;
  readonly closedOn: PartialDate | null;
  /** One for each year, oldest first. */
  readonly headcounts: readonly Headcount[];
}

/** The day on which a record was made. The example's records have none. */
export function dayOfId(id: string): string | null {
  const time = timeOfId(id);
  return time && civilDay(time);
}

/** With the day on which it was entered, in place of its sources. */
export function datedHeadcount({ year, value, high, figures }: SourcedHeadcount): Headcount {
  const [figure] = figures.shown;
  return { year, enteredOn: figure ? (dayOfId(figure.id) ?? figure.readOn) : null, value, high };
}

export function headcountsIn(years: readonly YearFigures[]): Headcount[] {
  return sourcedHeadcounts(years).map(datedHeadcount);
}

/** A figure of the day's own year may describe a later month, so it counts only if it was entered by `knownOn`. */
export function headcountOn(headcounts: readonly Headcount[], day: string, knownOn = day): Headcount | null {
  const year = Number(day.slice(0, 4));
  const usable = headcounts.filter(
    (one) => one.year < year || day.endsWith('-12-31') || (one.enteredOn ?? '') <= knownOn,
  );
  return headcountIn(usable, year);
}

export interface ListedEmployer extends Employer {
  readonly isCompany: boolean;
  /** False once it is archived. */
  readonly isListed: boolean;
}

/** A company on the day that it was chosen, and today. Null stands for one that no public directory describes. */
export function comparedSince(
  employer: ListedEmployer | null,
  { day, knownOn, today }: { day: string; knownOn?: string | undefined; today: string },
): ComparedCompany {
  const { slug = null, name = null, siren = null } = employer?.isListed ? employer : {};
  const isThere = employer === null || (employer.isListed && isActiveOn(employer, today));
  const isFoundedSince = (employer?.foundedOn ?? '') > day;
  const headcounts = employer?.headcounts ?? [];
  return {
    slug,
    name,
    siren,
    wasThere: !isFoundedSince,
    isThere,
    before: isFoundedSince ? null : headcountOn(headcounts, day, knownOn),
    after: isThere ? headcountIn(headcounts, Number(today.slice(0, 4))) : null,
    isFoundedSince,
  };
}
