import type { Lang } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';

const scales = [
  { size: 1e9, fr: 'Md', en: 'bn' },
  { size: 1e6, fr: 'M', en: 'M' },
  { size: 1e3, fr: 'k', en: 'k' },
] as const;

/** An amount to three significant digits: « 12,5 M€ », "€12.5M". */
export function shortAmount(cents: Cents, lang: Lang, currency = 'EUR'): string {
  const units = Number((Number(cents) / 100).toPrecision(3));
  const scale = scales.find((one) => Math.abs(units) >= one.size);
  const [number, suffix] = [formatNumber(units / (scale?.size ?? 1), lang), scale?.[lang] ?? ''];
  const sign = currency === 'EUR' ? '€' : ` ${currency} `.replaceAll(' ', '\u00a0');
  return (lang === 'fr' ? `${number}\u00a0${suffix}${sign}` : `${sign}${number}${suffix}`)
    .trim()
    .replace(/\s+/g, '\u00a0');
}
