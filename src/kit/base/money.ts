import { parseDecimal } from './decimal.ts';
import type { Lang } from './i18n.ts';
import { ok, type Result, refuse } from './result.ts';
import { tidyValue } from './text.ts';

/** Integer euro cents. Unknown is null in the type that holds it, never 0n. */
export type Cents = bigint;

// Made once: making one takes longer than writing a hundred amounts.
const inCents = formats(2);
const inEuros = formats(0);

function formats(decimals: number): Readonly<Record<Lang, Intl.NumberFormat>> {
  const options: Intl.NumberFormatOptions = {
    style: 'currency',
    currency: 'EUR',
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  };
  return { fr: new Intl.NumberFormat('fr-FR', options), en: new Intl.NumberFormat('en-GB', options) };
}

/** An amount in the reader's language; null is « non connu », never a zero. */
export function formatAmount(amount: Cents | null, lang: Lang): string {
  if (amount === null) return lang === 'fr' ? 'non connu' : 'not known';
  const hasCents = amount % 100n !== 0n;
  return (hasCents ? inCents : inEuros)[lang].format(decimalEuros(amount));
}

/** Euros with a point and two decimals, as files write them: « -0.05 ». */
export function decimalEuros(amount: Cents): `${number}` {
  const digits = String(amount < 0n ? -amount : amount).padStart(3, '0');
  return `${amount < 0n ? '-' : ''}${digits.slice(0, -2)}.${digits.slice(-2)}` as `${number}`;
}

export function sumCents(amounts: readonly Cents[]): Cents {
  return amounts.reduce((sum, one) => sum + one, 0n);
}

export type AmountRefusal = 'AMOUNT_INVALID' | 'AMOUNT_NEGATIVE' | 'AMOUNT_DECIMALS' | 'AMOUNT_CURRENCY';

/**
 * Reads an amount as people type it: « 1 234,50 », "1,234.50", « 12 000 € ». Empty is null (unknown).
 * Refused: letters, another currency, negative numbers, more than two decimals, more than 15 digits.
 */
export function readAmount(text: string): Result<Cents | null, AmountRefusal> {
  const typed = tidyValue(text);
  if (typed === '') return ok(null);
  const bare = typed.replace(/^(€|eur) ?| ?(€|eur|euros?)$/i, '');
  if (/(?!€)\p{Sc}|^[a-z]{3} ?\d|\d ?[a-z]{3}$/iu.test(bare)) return refuse('AMOUNT_CURRENCY');
  if (/^[-−–(].*\d|\d ?-$/.test(bare)) return refuse('AMOUNT_NEGATIVE');
  const read = parseDecimal(bare);
  // « 1,234 » has three decimals, or is a thousand: the message offers both.
  if (!read.ok)
    return refuse(read.refusals.includes('NUMBER_AMBIGUOUS') ? 'AMOUNT_DECIMALS' : 'AMOUNT_INVALID');
  const { digits, scale } = read.value;
  if (digits.length - scale > 13) return refuse('AMOUNT_INVALID');
  return scale > 2 ? refuse('AMOUNT_DECIMALS') : ok(BigInt(digits + '0'.repeat(2 - scale)));
}
