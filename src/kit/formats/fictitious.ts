// An invented person or organisation is stored with a mark in its name, so that every export has it.
import { counted } from '../base/grammar.ts';
import type { Lang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';

export const fictitiousMark = /\s*\((?:entreprise )?(?:fictif|fictive|fictitious)\)/i;

export function isFictitiousName(name: string): boolean {
  return fictitiousMark.test(name);
}

export function withoutFictitiousMark(name: string): string {
  return name.replace(fictitiousMark, '');
}

/** What a headline figure counts: it never adds real and invented. */
export function realOrAll<One>(all: readonly One[], isFictitious: (one: One) => unknown): readonly One[] {
  return all.some(isFictitious) && !all.every(isFictitious) ? all.filter((one) => !isFictitious(one)) : all;
}

/** Adds to a figure's text how many it leaves out. */
export function plusFictitious(text: string, count: number, lang: Lang): string {
  const french = counted(count, 'fr', 'fiche fictive', 'fiches fictives');
  const said = lang === 'fr' ? french : counted(count, 'en', 'fictitious profile');
  return count === 0 ? text : `${text && `${text}, `}plus ${said}`;
}

type Wording = (count: number, text: string) => string;

/** « 150 organisations, plus 12 fiches fictives », for a total of 162. */
export function countedApart(say: Wording, total: number, fictitious: number, lang: Lang): string {
  return plusFictitious(say(total - fictitious, formatNumber(total - fictitious, lang)), fictitious, lang);
}
