// The typed numbers and dates that forms, cells and filters ask about.
import type { Lang, Said } from '../base/i18n.ts';
import { mayBeThousands } from '../base/parse-number.ts';
import { parseDate } from '../dates/parse-date.ts';

export function isAmbiguousDate(text: string): boolean {
  const date = parseDate(text, 'mixed');
  return !date.ok && date.refusals.includes('DATE_AMBIGUOUS');
}

export const ambiguityWords = {
  number: {
    fr: 'Ce nombre peut se lire de deux façons. Écrivez par exemple 12 000 pour des milliers, ou 1,2340 pour des décimales.',
    en: 'This number is ambiguous. For example, enter 12000 for thousands, or 1.2340 for decimals.',
  },
  date: {
    fr: 'Cette date peut se lire de deux façons. Écrivez par exemple 3 avril 2026.',
    en: 'This date is ambiguous. Enter it as 3 April 2026, for example.',
  },
} as const;

function bothReadings(text: string): Said {
  const [, whole, rest] = /^(-?\d{1,3})[.,](\d{3})$/.exec(text.trim()) ?? [];
  if (!whole || !rest) return ambiguityWords.number;
  const decimals = rest.endsWith('0') ? rest.replace(/0+$/, '') : `${rest}0`;
  const smaller = (mark: string): string => (decimals ? whole + mark + decimals : whole);
  return {
    fr: `Ce nombre peut se lire de deux façons. Écrivez ${whole} ${rest} ou ${smaller(',')}.`,
    en: `This number is ambiguous. Enter it as ${whole}${rest} or ${smaller('.')}.`,
  };
}

/** What to say of a text that reads two ways in a field of this type; null for any other. In French, the day comes first. */
export function ambiguityIn(type: string, text: string, lang: Lang): Said | null {
  if (type === 'date') return lang === 'en' && isAmbiguousDate(text) ? ambiguityWords.date : null;
  return type === 'number' && mayBeThousands(text, lang) ? bothReadings(text) : null;
}
