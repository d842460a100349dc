// A number with its unit and its precision. It becomes text at the last step, and no code reads that text.
import type { Lang } from '../base/i18n.ts';
import { formatAmount, formatShortAmount } from '../base/money.ts';
import { formatNumber, formatShare, roundedPercent } from '../base/numbers.ts';

/** A share is between 0 and 1. */
export type Unit = 'cents' | 'share' | 'number';

interface Measured {
  readonly amount: number;
  readonly unit: Unit;
  /** The most that are printed. By default, none for a share and two for a number. */
  readonly decimals?: number;
  /** Printed after a number, such as « m² ». */
  readonly suffix?: string;
}

export type Value =
  | (Measured & { readonly precision: 'exact' | 'atLeast' | 'atMost' })
  | (Measured & { readonly precision: 'range'; readonly upTo: number })
  | { readonly precision: 'unknown'; readonly amount: null; readonly unit: Unit }
  /** A stored document keeps its words. `amount` is then only the length of a bar. */
  | {
      readonly precision: 'stored';
      readonly amount: number | null;
      readonly unit: Unit | null;
      readonly text: string;
    };

/** `short` rounds an amount of money: « 3,12 Md€ ». */
export type ValueStyle = 'short' | 'full';

const valueWords = {
  atLeast: { fr: 'au moins', en: 'at least' },
  atMost: { fr: 'au plus', en: 'at most' },
  to: { fr: 'à', en: 'to' },
  unknown: { fr: 'non connu', en: 'not known' },
} as const;

export function exactValue(amount: number | null, unit: Unit): Value {
  return amount === null ? { precision: 'unknown', amount, unit } : { precision: 'exact', amount, unit };
}

function numberText({ amount, unit, decimals, suffix }: Measured, lang: Lang, style: ValueStyle): string {
  if (unit === 'cents') {
    const cents = BigInt(Math.round(amount));
    return style === 'short' ? formatShortAmount(cents, lang) : formatAmount(cents, lang);
  }
  if (unit === 'share') return formatShare(100 * roundedPercent(amount, decimals ?? 0), lang);
  const number = formatNumber(amount, lang, decimals ?? 2);
  return suffix ? `${number}\u00a0${suffix}` : number;
}

export function valueText(value: Value, lang: Lang, style: ValueStyle = 'short'): string {
  if (value.precision === 'stored') return value.text;
  if (value.precision === 'unknown') return valueWords.unknown[lang];
  const text = numberText(value, lang, style);
  if (value.precision === 'range')
    return `${text} ${valueWords.to[lang]} ${numberText({ ...value, amount: value.upTo }, lang, style)}`;
  return value.precision === 'exact' ? text : `${valueWords[value.precision][lang]} ${text}`;
}
