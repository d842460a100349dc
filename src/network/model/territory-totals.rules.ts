// The totals of what counts in a territory. Its summary and the office's reading both use this.
import {
  countedCompaniesPath,
  type Measurable,
  measure,
  measuredDay,
  perimeterOf,
} from '#register/public.ts';
import { organisationOf } from './directory.rules.ts';
import { yearOf } from './member.rules.ts';
import type { Directory, Entry, Total } from './summary.rules.ts';
import { companiesPath, keptYears, totalPath } from './totals.rules.ts';

export function measurableOf(entry: Omit<Entry, 'sectors'>): Measurable {
  const raised = Object.entries(entry.raised).map(([year, cents]) => ({
    year: Number(year),
    cents: BigInt(cents),
  }));
  return Object.assign(organisationOf(entry), { raised });
}

/** A site of an earlier release gives no `codes`, and has pages only for its whole directory. */
export function territoryTotalsOf(
  { outline, entries }: Directory,
  codes: readonly string[] | undefined,
  today: string,
): Total[] {
  const [organisations, perimeter] = [entries.map(measurableOf), perimeterOf(codes ?? [])];
  const now = measure(organisations, perimeter, today);
  const totals: Total[] = [
    {
      measure: 'companies',
      definition: 'territory_companies',
      year: null,
      value: now.companies.length,
      known: null,
      of: null,
      figureYears: null,
      date: null,
      path: codes ? countedCompaniesPath : companiesPath,
    },
  ];
  for (const year of keptYears(yearOf(today))) {
    const { companies, jobs, funds } = measure(organisations, perimeter, measuredDay(year, today));
    const about = (
      name: 'jobs' | 'raised',
      figureYears: NonNullable<Total['figureYears']>,
    ): Omit<Total, 'definition' | 'value' | 'known' | 'of'> => ({
      measure: name,
      year,
      figureYears,
      date: outline.indicators[name].date,
      path: totalPath(outline, name, year, figureYears.last) + (codes ? '&perimetre=territoire' : ''),
    });
    const { minimum, years, known, inBrackets } = jobs;
    if (minimum !== null && years)
      totals.push({
        ...about('jobs', years),
        definition: 'territory_jobs',
        value: minimum,
        known,
        of: companies.length,
        ...(inBrackets > 0 && { inBrackets }),
      });
    const raised = funds.get(year);
    if (raised)
      totals.push({
        ...about('raised', { first: year, last: year }),
        definition: 'territory_funds',
        value: Number(raised.cents),
        known: raised.known,
        of: Math.max(companies.length, raised.known),
      });
  }
  return totals;
}
