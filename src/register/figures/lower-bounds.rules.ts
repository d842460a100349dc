// How a headcount bracket counts in « au moins N emplois »: at its lower end.
import type { Said } from '#kit/base/i18n.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { type Bracket, readBracket } from '../figure-data/bracket.rules.ts';
import type { YearFigures } from '../figure-data/figures.rules.ts';

/** A directory repeats the same few brackets thousands of times. */
const readings = recentResults<Bracket | false>(200);

/** Null unless the year's headcount is known only as a bracket. */
export function bracketOf({ type, shown: [figure] }: YearFigures): Bracket | null {
  if (type !== 'headcount' || figure?.content.is !== 'words') return null;
  const { words } = figure.content;
  return readings(words, () => readBracket(words) ?? false) || null;
}

export interface CountedYear extends YearFigures {
  readonly isLowerBound?: true;
}

/** The year with its bracket as a number, to be added up. Any other year is returned as it is. */
export function atLowerBound(year: YearFigures): CountedYear {
  const [bracket, figure] = [bracketOf(year), year.shown[0]];
  if (!bracket || !figure) return year;
  const content = { is: 'number', number: String(bracket.low) } as const;
  const competing = year.competing.filter((one) => bracketOf({ ...year, shown: [one] })?.low !== bracket.low);
  return { type: year.type, year: year.year, shown: [{ ...figure, content }], competing, isLowerBound: true };
}

/** Whether an organisation counts at its latest bracket: it has no exact headcount, or only an earlier one outside the bracket. */
export function bracketCounts(
  bracket: Bracket & { readonly year: number },
  exact: { readonly year: number; readonly value: number } | null,
): boolean {
  if (exact === null) return true;
  return exact.year < bracket.year && (exact.value < bracket.low || exact.value > bracket.high);
}

export const lowerBoundWords = {
  atLeast: { fr: 'au moins', en: 'at least' },
  rule: {
    fr: 'Une organisation dont seule la tranche d’effectif est connue compte pour le minimum de cette tranche : 11 pour « 11 à 50 ».',
    en: 'An organisation whose headcount is known only as a bracket counts at its lower end: 11 for “11 to 50”.',
  },
} as const satisfies Record<string, Said>;
