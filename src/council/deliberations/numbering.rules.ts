import { actsNumber } from './identifiers.rules.ts';

export const defaultPattern = '{AAAA}-{NNN}';

const counter = /\{(N{1,6})\}/;

/** What comes before and after the counter on this day (YYYY-MM-DD), and the counter's least width. */
function partsOf(pattern: string, day: string): { before: string; width: number; after: string } {
  const [before = '', digits = '', after = ''] = pattern
    .replaceAll('{AAAA}', day.slice(0, 4))
    .replaceAll('{MM}', day.slice(5, 7))
    .replaceAll('{JJ}', day.slice(8, 10))
    .split(counter);
  return { before, width: digits.length, after };
}

/** One counter, and room for 999 deliberations in the 15 characters that the préfecture takes. */
export function isNumberPattern(pattern: string): boolean {
  const { before, width, after } = partsOf(pattern, '2026-12-31');
  return (
    pattern.split(counter).length === 3 &&
    /^[A-Za-z0-9._/-]*$/.test(before + after) &&
    actsNumber(before + '999'.padStart(width, '0') + after).ok
  );
}

/** The number after the highest one taken. The counter starts again whenever the date in the pattern changes. */
export function nextNumber(pattern: string, day: string, takenActsNumbers: readonly string[]): string {
  const { before, width, after } = partsOf(pattern, day);
  const source = `${before}#${after}`.replace(/[._/-]+/g, '_').replace(/^_|_$/g, '');
  const shape = new RegExp(`^${source.replace('#', '(\\d+)')}$`);
  const last = takenActsNumbers.reduce((most, one) => Math.max(most, Number(shape.exec(one)?.[1] ?? 0)), 0);
  return before + String(last + 1).padStart(width, '0') + after;
}
