// Which public headcount stands for a company in a year, or stood for it on a day.
import { timeOfId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { bracketCounts } from '../figure-data/bracket.rules.ts';
import type { YearFigures } from '../figure-data/figures.rules.ts';
import { bracketOf } from '../figures/lower-bounds.rules.ts';
import { sumText, yearQuantity } from '../figures/totals.rules.ts';
import { type ComparedCompany, isExact, type Measured } from './split.rules.ts';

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

export function headcountsIn(years: readonly YearFigures[]): Headcount[] {
  const headcounts = years.flatMap((one): Headcount | [] => {
    const [figure] = one.shown;
    if (one.type !== 'headcount' || !figure) return [];
    const dated = { year: one.year, enteredOn: dayOfId(figure.id) ?? figure.readOn };
    const [bracket, quantity] = [bracketOf(one), yearQuantity(one)];
    if (bracket) return { ...dated, value: bracket.low, high: bracket.high < Infinity ? bracket.high : null };
    if (quantity === null) return [];
    const value = Number(sumText(quantity, 'number'));
    return { ...dated, value, high: value };
  });
  return headcounts.sort((a, b) => a.year - b.year);
}

/** The latest exact headcount up to this year, unless a later bracket excludes it. */
export function headcountIn(headcounts: readonly Headcount[], year: number): Headcount | null {
  const exact = headcounts.findLast((one) => one.year <= year && isExact(one)) ?? null;
  const bracket = headcounts.findLast((one) => one.year <= year && !isExact(one));
  if (!bracket) return exact;
  const ends = { low: bracket.value, high: bracket.high ?? Infinity, year: bracket.year };
  return bracketCounts(ends, exact) ? bracket : exact;
}

/** A figure of the day's own year may describe a later month, so it counts only if it was entered by `knownOn`. */
export function headcountOn(headcounts: readonly Headcount[], day: string, knownOn = day): Headcount | null {
  const year = Number(day.slice(0, 4));
  const usable = headcounts.filter(
    (one) => one.year < year || day.endsWith('-12-31') || (one.enteredOn ?? '') <= knownOn,
  );
  return headcountIn(usable, year);
}

/** A founding or a closure that is dated by a year or a month counts from its start. */
export function isActiveOn({ foundedOn, closedOn }: Employer, day: string): boolean {
  return (foundedOn ?? '') <= day && (closedOn === null || closedOn > day);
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
