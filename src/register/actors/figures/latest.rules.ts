// The total that the home page, the dashboard, the press kit and the annual report quote: each organisation's latest known figure.

import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { yearOf } from '../model/indicator.rules.ts';
import type { TypedIndicator } from './built-in.rules.ts';
import type { YearFigures } from './data/figures.rules.ts';
import { headcountIn } from './data/headcount-choice.rules.ts';
import { atLowerBound, type CountedYear } from './lower-bounds.rules.ts';
import { sourcedHeadcounts } from './measured-figures.rules.ts';
import { type FigureTotal, totalOfYear, yearQuantity, yearsOf } from './totals.rules.ts';

interface Organisation {
  readonly activeUntil: PartialDate | null;
  readonly years: readonly YearFigures[];
}

export interface LatestTotal extends FigureTotal {
  /** How many of the figures added are of each year, the latest year first. */
  readonly ages: readonly { readonly year: number; readonly count: number }[];
  readonly withBrackets?: LatestTotal;
}

/** Whether a figure describes an organisation until the next one is known. Funds raised and other yearly flows do not. */
export function carriesOver({ type, kind }: TypedIndicator): boolean {
  return type === null ? kind !== 'over_year' : type !== 'round';
}

/** The years that may count in this one, the latest first. An organisation that has closed keeps no earlier one. */
function usableYears(
  { activeUntil, years }: Organisation,
  indicator: TypedIndicator,
  year: number,
): YearFigures[] {
  const carries = carriesOver(indicator) && (activeUntil === null || yearOf(activeUntil) > year);
  return yearsOf(indicator, years)
    .filter((one) => one.year === year || (carries && one.year < year))
    .sort((a, b) => b.year - a.year);
}

/** A number comes before a later text. */
function latestExact(usable: readonly YearFigures[]): YearFigures | undefined {
  return usable.find((one) => yearQuantity(one) !== null) ?? usable[0];
}

/** The one figure that an organisation brings to the total quoted for this year. It may be a headcount bracket. */
export function latestKnown(
  organisation: Organisation,
  indicator: TypedIndicator,
  year: number,
): YearFigures | undefined {
  const usable = usableYears(organisation, indicator, year);
  return headcountIn(sourcedHeadcounts(usable), year)?.figures ?? latestExact(usable);
}

export function latestKnownTotal(
  organisations: readonly Organisation[],
  indicator: TypedIndicator,
  year: number,
): LatestTotal {
  const counted = organisations.flatMap((one) => latestKnown(one, indicator, year) ?? []);
  const total = totalWithAges(indicator, year, counted.map(atLowerBound));
  if (!total.inBrackets) return total;
  const exact = organisations.flatMap((one) => latestExact(usableYears(one, indicator, year)) ?? []);
  return { ...totalWithAges(indicator, year, exact), withBrackets: total };
}

export function totalWithAges(
  indicator: TypedIndicator,
  year: number,
  counted: readonly CountedYear[],
): LatestTotal {
  const added = counted.filter((one) => yearQuantity(one) !== null);
  const ages = [...Map.groupBy(added, (one) => one.year)]
    .map(([of, own]) => ({ year: of, count: own.length }))
    .sort((a, b) => b.year - a.year);
  return { ...totalOfYear(indicator, year, counted), ages };
}

export const latestWords = {
  name: { fr: 'Derniers chiffres connus', en: 'Latest known figures' },
  rule: {
    fr: (year: number) =>
      `Le total additionne le dernier chiffre connu de chaque organisation, de ${year} ou d’avant. Les chiffres antérieurs d’une organisation fermée ne sont pas repris.`,
    en: (year: number) =>
      `The total adds up each organisation’s latest known figure, from ${year} or earlier. Earlier figures of organisations that have closed are left out.`,
  },
} as const;

/** « chiffres de 2024 à 2026 ». */
export function ageText({ ages }: LatestTotal, lang: Lang): string {
  const [last, first] = [ages[0]?.year, ages.at(-1)?.year];
  if (lang === 'fr') return first === last ? `chiffres de ${last}` : `chiffres de ${first} à ${last}`;
  return first === last ? `${last} figures` : `figures from ${first} to ${last}`;
}

/** « Organisations selon l’année de leur chiffre : 3 en 2026, 40 en 2025. » */
export function ageDetail({ ages }: LatestTotal, lang: Lang): string {
  const parts = ages.map(
    ({ year, count }) => `${formatNumber(count, lang)} ${lang === 'fr' ? 'en' : 'in'} ${year}`,
  );
  const title = {
    fr: 'Organisations selon l’année de leur chiffre :',
    en: 'Organisations by year of their figure:',
  };
  return `${title[lang]} ${parts.join(', ')}.`;
}
