// How a headcount bracket counts in « au moins N emplois »: at its lower end.
import type { Said } from '#kit/base/i18n.ts';
import { figuresAgree } from './data/agreement.rules.ts';
import { type Bracket, bracketIn } from './data/bracket.rules.ts';
import type { YearFigures } from './data/figures.rules.ts';

/** Null unless the year's headcount is known only as a bracket. */
export function bracketOf({ type, shown: [figure] }: YearFigures): Bracket | null {
  if (type !== 'headcount' || !figure) return null;
  return bracketIn(figure.content);
}

export interface CountedYear extends YearFigures {
  readonly isLowerBound?: true;
}

/** The year with its bracket as a number, to be added up. Any other year is returned as it is. */
export function atLowerBound(year: YearFigures): CountedYear {
  const [bracket, figure] = [bracketOf(year), year.shown[0]];
  if (!bracket || !figure) return year;
  const content = { is: 'number', number: String(bracket.low) } as const;
  // Only the values that contradict the bracket itself stay.
  const competing = year.competing.filter((one) => !figuresAgree(one.content, figure.content, year.type));
  return { type: year.type, year: year.year, shown: [{ ...figure, content }], competing, isLowerBound: true };
}

/** Whether a sum over `companies` is a floor: some have no figure, or only a bracket. A dossier then says « au moins ». */
export function isPartialTotal(
  { known, inBrackets = 0 }: { readonly known: number; readonly inBrackets?: number | undefined },
  companies: number,
): boolean {
  return inBrackets > 0 || known < companies;
}

export const lowerBoundWords = {
  atLeast: { fr: 'au moins', en: 'at least' },
  rule: {
    fr: 'Une organisation dont seule la tranche d’effectif est connue compte pour le minimum de cette tranche : 11 pour « 11 à 50 ».',
    en: 'An organisation whose headcount is known only as a bracket counts at its lower end: 11 for “11 to 50”.',
  },
} as const satisfies Record<string, Said>;
