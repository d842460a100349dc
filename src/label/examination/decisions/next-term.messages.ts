import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { NextTerm } from './next-term.rules.ts';

export const nextTermWords = {
  current: {
    fr: (day: string) => `Fin de la période actuelle : ${day}.`,
    en: (day: string) => `End of the current period: ${day}.`,
  },
  ifBlank: {
    fr: (day: string) => `Sans date saisie, une signature aujourd’hui fixe la fin du label au ${day}.`,
    en: (day: string) => `With no date entered, a label signed today is valid until ${day}.`,
  },
  proposed: {
    fr: (day: string) => `Pour ne perdre aucun jour, retenez le ${day}.`,
    en: (day: string) => `To lose no days, use ${day}.`,
  },
  ifSigned: {
    fr: (day: string) => `Signée aujourd’hui, cette décision fixe la fin du label au ${day}.`,
    en: (day: string) => `If this decision is signed today, the label is valid until ${day}.`,
  },
} as const;

/** A date field's hint, followed by the dates to compare. */
export function hintWithTerm(hint: string, { current, fromToday, proposed }: NextTerm, lang: Lang): string {
  const w = inLang(nextTermWords, lang);
  const say = (sentence: (day: string) => string, date: PartialDate | null): string[] =>
    date === null ? [] : [sentence(formatPartialDate(date, lang))];
  return [hint, ...say(w.current, current), ...say(w.ifBlank, fromToday), ...say(w.proposed, proposed)].join(
    ' ',
  );
}
