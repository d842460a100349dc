// The result of `measure` in the form that pages and documents quote, with sources and definitions.
import { countryName } from '#kit/base/countries.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { absenceOf, type CountedPerimeter } from '../places/in-perimeter.rules.ts';
import { findTerritory } from '../places/territory-codes.rules.ts';
import type { TypedIndicator } from './built-in.rules.ts';
import type { YearFigures } from './data/figures.rules.ts';
import { type LatestTotal, totalWithAges } from './latest.rules.ts';
import { atLowerBound } from './lower-bounds.rules.ts';
import { isBasedHere, jobsIn, type Standing, standingOf, type TerritoryMeasure } from './measure.rules.ts';
import type { MeasuredActor } from './measured-figures.rules.ts';
import { territoryWords as w } from './territory-definitions.rules.ts';

/** A turnover is the whole company's, so it counts only where the whole headcount would. */
export function amountCounts(type: 'round' | 'turnover', standing: Standing): boolean {
  return type === 'round' ? isBasedHere(standing) : standing === 'whole';
}

/** The figures that an organisation brings to the territory's totals. Own indicators add every kind of local organisation. */
export function countedYears(actor: MeasuredActor, perimeter: CountedPerimeter): readonly YearFigures[] {
  const standing = standingOf(actor, perimeter);
  if (standing === 'whole' && actor.localJobs.length === 0) return actor.years;
  if (absenceOf(actor, perimeter) !== null) return [];
  const jobs = [...actor.headcounts, ...actor.localJobs].filter(
    (one) => jobsIn(actor, standing, one.year) === one,
  );
  const others = actor.years.filter(
    ({ type }) => type === null || (type !== 'headcount' && amountCounts(type, standing)),
  );
  return [...jobs.map((one) => one.figures), ...others];
}

export function jobsTotal(
  { companies, jobs }: TerritoryMeasure<MeasuredActor>,
  indicator: TypedIndicator,
  year: number,
): LatestTotal {
  const counted: YearFigures[] = [];
  for (const one of companies) if (one.jobs) counted.push(atLowerBound(one.jobs.figures));
  return {
    ...totalWithAges(indicator, year, counted),
    sum: jobs.minimum === null ? null : String(jobs.minimum),
    companies: companies.length,
  };
}

/** A built-in indicator, described as the territory's total counts it. */
export function asTerritoryTotal(indicator: TypedIndicator): TypedIndicator {
  const { type } = indicator;
  if (type === null) return indicator;
  const counted = { fr: `${w[type].fr} ${w.publicOnly.fr}`, en: `${w[type].en} ${w.publicOnly.en}` };
  if (type !== 'headcount') return { ...indicator, counted };
  return { ...indicator, counted, name: w.jobs, definition: w.jobsDefinition };
}

export function perimeterName({ codes }: CountedPerimeter): Said {
  const names = (lang: Lang): string =>
    codes
      .map((code) => findTerritory(code)?.name ?? (/^[A-Z]{2}$/.test(code) ? countryName(code, lang) : code))
      .join(', ');
  return codes.length === 0 ? w.noPerimeter : { fr: names('fr'), en: names('en') };
}
