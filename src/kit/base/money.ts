import { fixedText } from './decimal.ts';
import type { Lang } from './i18n.ts';
import { formatDecimal, formatNumber } from './numbers.ts';
import { type NumberNotation, parseNumber } from './parse-number.ts';
import { ok, type Result, refuse } from './result.ts';
import { tidyValue } from './text.ts';

/** Integer euro cents. Unknown is null in the type that holds it, never 0n. */
export type Cents = bigint;

/** A written number with its unit. English puts the euro sign first: « 200 M€ » is "€200M". */
export function withUnit(number: string, unit: string, lang: Lang): string {
  if (lang === 'fr' || !/^\D*\d[\d,.]*$/.test(number) || !/^(?:k|M|Md)?€$/.test(unit))
    return `${number}\u00a0${unit}`.trim();
  return number.replace(/(?=\d)/, '€') + unit.slice(0, -1).replace('Md', 'bn');
}

/** An amount in the reader's language; null is « non connu », never a zero. */
export function formatAmount(amount: Cents | null, lang: Lang): string {
  if (amount === null) return lang === 'fr' ? 'non connu' : 'not known';
  return withUnit(formatDecimal(hundredthsText(amount), lang), '€', lang);
}

/** An amount to three significant digits: « 12,5 M€ », "€12.5M". */
export function formatShortAmount(amount: Cents, lang: Lang, currency = 'EUR'): string {
  const units = Number((Number(amount) / 100).toPrecision(3));
  const rank = [1e3, 1e6, 1e9].filter((size) => Math.abs(units) >= size).length;
  const text = withUnit(formatNumber(units / 1000 ** rank, lang), `${['', 'k', 'M', 'Md'][rank]}€`, lang);
  return currency === 'EUR' ? text : text.replace(/\s?€/, `\u00a0${currency}\u00a0`).trim();
}

/** An amount as a field holds it: grouped by spaces, which read the same in both languages. */
export function typedAmount(amount: Cents | null, lang: Lang): string {
  return formatDecimal(hundredthsText(amount), lang, '\u202f');
}

/** Cents as euros, or hundredths of a per cent as a percentage: « 12 », « 12.50 ». Blank when unknown. */
export function hundredthsText(amount: Cents | number | null): string {
  return amount === null ? '' : decimalEuros(BigInt(amount)).replace(/\.00$/, '');
}

/** Euros with a point and two decimals, as files write them: « -0.05 ». */
export function decimalEuros(amount: Cents): `${number}` {
  return fixedText(amount, 2);
}

export function sumCents(amounts: readonly Cents[]): Cents {
  return amounts.reduce((sum, one) => sum + one, 0n);
}

export type AmountRefusal = 'AMOUNT_INVALID' | 'AMOUNT_NEGATIVE' | 'AMOUNT_DECIMALS' | 'AMOUNT_CURRENCY';

/**
 * Reads an amount as people type it: « 1 234,50 », "1,234.50", « 2,5 M€ ». Empty is null (unknown).
 * Refused: letters, another currency, negative numbers, more than two decimals, more than 15 digits.
 */
export function readAmount(text: string, notation?: NumberNotation): Result<Cents | null, AmountRefusal> {
  const typed = tidyValue(text);
  if (typed === '') return ok(null);
  const bare = typed.replace(/^(€|eur) ?| ?(€|eur|euros?)$/i, '');
  // Only English puts the sign first.
  const isEnglish = notation !== ',' && /^€[\d,]+$/.test(typed);
  const read = parseNumber(typed, 'money', isEnglish ? 'en' : notation);
  if (!read.ok && /(?!€)\p{Sc}|^[a-z]{3} ?\d|\d ?[a-z]{3}$/iu.test(bare)) return refuse('AMOUNT_CURRENCY');
  if (/^[-−–(].*\d|\d ?-$/.test(bare)) return refuse('AMOUNT_NEGATIVE');
  // « 1,234 » has three decimals, or is a thousand: the message offers both.
  if (!read.ok)
    return refuse(read.refusals.includes('NUMBER_AMBIGUOUS') ? 'AMOUNT_DECIMALS' : 'AMOUNT_INVALID');
  const { digits, scale } = read.value;
  if (digits.length - scale > 13) return refuse('AMOUNT_INVALID');
  return scale > 2 ? refuse('AMOUNT_DECIMALS') : ok(BigInt(digits + '0'.repeat(2 - scale)));
}
