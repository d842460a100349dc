import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { shortBracket } from './bracket.rules.ts';
import type { CompanyFact } from './fact.rules.ts';

export const undisclosed: Said = { fr: 'non communiqué', en: 'undisclosed' };

/** The value that the source gave. */
export function factText(counted: CompanyFact, lang: Lang): string {
  if (counted.bracket) return shortBracket(counted.bracket, lang);
  const fact = counted.stated ?? counted;
  if (fact.number !== null) return formatNumber(fact.number, lang);
  if (fact.euroCents !== null) return formatShortAmount(fact.euroCents, lang);
  return fact.cents === null ? undisclosed[lang] : formatShortAmount(fact.cents, lang, fact.currency ?? '');
}
