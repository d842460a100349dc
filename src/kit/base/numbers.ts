import type { Lang } from './i18n.ts';

// Made once: making one takes longer than writing a hundred numbers, and a list of actors writes hundreds.
const formats: Readonly<Record<Lang, Intl.NumberFormat[]>> = { fr: [], en: [] };

/** A number as its reader writes it, rounded to so many decimals: « 40 000 », "40,000". */
export function formatNumber(value: number | bigint | `${number}`, lang: Lang, decimals = 6): string {
  // Most numbers of a page are small counts, and `Intl` is slow.
  if (typeof value === 'number' && value > 0 && value < 1000 && Number.isInteger(value)) return String(value);
  formats[lang][decimals] ??= new Intl.NumberFormat(lang, { maximumFractionDigits: decimals });
  return formats[lang][decimals].format(value);
}

/** A number as a field holds it: ungrouped, with the reader's decimal mark. */
export function typedNumber(value: number | string, lang: Lang): string {
  return lang === 'fr' ? String(value).replace('.', ',') : String(value);
}

/** A decimal text with its thousands grouped, and every decimal kept. */
export function formatDecimal(text: string, lang: Lang, separator = lang === 'fr' ? '\u202f' : ','): string {
  return typedNumber(text, lang).replace(/\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, separator));
}

/** A size of file in the reader's language: « 1,2 Mo », "1.2 MB" (decimal units). */
export function formatBytes(bytes: number, lang: Lang): string {
  const units = lang === 'fr' ? ['octets', 'ko', 'Mo', 'Go'] : ['bytes', 'kB', 'MB', 'GB'];
  let value = bytes;
  let rank = 0;
  while (value >= 1000 && rank < units.length - 1) {
    value /= 1000;
    rank += 1;
  }
  return `${formatNumber(value, lang, rank === 0 ? 0 : 1)}\u00a0${units[rank]}`;
}

/** Hundredths of a per cent as their reader writes them: « 33,5 % », "33.5%". */
export function formatShare(hundredths: number, lang: Lang): string {
  return `${formatNumber(hundredths / 100, lang)}${lang === 'fr' ? '\u00a0' : ''}%`;
}

/** A share as a percentage, to the nearest. It reads 0 only for nothing, and 100 only for the whole. */
export function roundedPercent(share: number, decimals: number): number {
  const whole = 100 * 10 ** decimals;
  const nearest = Math.round(Number((share * whole).toFixed(6)));
  return (share > 0 && share < 1 ? Math.min(Math.max(nearest, 1), whole - 1) : nearest) / 10 ** decimals;
}
