// The reader beneath every field, cell and filter that takes a number or an amount.
import { type Decimal, type DecimalMark, decimalText, parseDecimal } from './decimal.ts';
import type { Lang } from './i18n.ts';
import { ok, type Result, refuse } from './result.ts';
import { tidyValue } from './text.ts';

/** What settles « 1,234 »: a file's decimal mark, or the page's language. */
export type NumberNotation = DecimalMark | Lang | null | undefined;

/** `money` may have a euro sign and a multiple. A `percent`, like a score or an angle, is never in thousands. */
export type NumberKind = 'number' | 'count' | 'money' | 'percent';

const written =
  /^(?<sign>[-−+]?) ?(?<before>€|eur)? ?(?<digits>\d(?:[\d .,'’]*\d)?) ?(?:(?<k>k|milliers?)|(?<m>mn?|mio|millions?)|(?<bn>bn?|billions?|mr?ds?|milliards?))? ?(?<after>(?:d['’])?(?:€|eur|euros?))?$/i;

function markOf(digits: string, notation: NumberNotation, isFine: boolean): DecimalMark | null {
  if (notation !== 'fr' && notation !== 'en') return notation ?? null;
  const hasComma = digits.includes(',');
  if (notation === 'en') return hasComma || isFine ? '.' : null;
  // French has no decimal point, but French keypads do: « 1.234 » stays ambiguous.
  return hasComma && isFine ? ',' : null;
}

/** « -1 234,5 », "1,200", « 2,5 M€ », "33.5%". `power` is a column's, 3 for « (k€) »; a text with its own unit ignores it. */
export function parseNumber(
  text: string,
  kind: NumberKind,
  notation?: NumberNotation,
  power = 0,
): Result<Decimal, 'NUMBER_UNREAD' | 'NUMBER_AMBIGUOUS'> {
  const bare = kind === 'percent' ? tidyValue(text).replace(/ ?%$/, '') : tidyValue(text);
  const { sign, before, digits = '', k, m, bn, after } = written.exec(bare)?.groups ?? {};
  const ownPower = bn ? 9 : m ? 6 : k ? 3 : before || after ? 0 : null;
  if (ownPower !== null && kind !== 'money') return refuse('NUMBER_UNREAD');
  const shift = ownPower ?? power;
  // « 1,250 M€ » may have been copied from a French text.
  const mayBeFrench = notation === 'en' && Boolean(ownPower) && !before && digits.includes(',');
  // Euros and counts have no third decimal: whoever types « 300,000 » in French may mean thousands.
  const mark = mayBeFrench ? null : markOf(digits, notation, kind === 'number' || shift > 0);
  const read = parseDecimal(digits, kind === 'percent' ? (digits.includes(',') ? ',' : '.') : mark);
  if (!read.ok) return read;
  const scale = read.value.scale - shift;
  return ok({
    digits: (sign && sign !== '+' ? '-' : '') + read.value.digits + '0'.repeat(Math.max(0, -scale)),
    scale: Math.max(0, scale),
  });
}

/** True for « 12,000 » in French and "1.200" in English, which a field with decimals would read as 12 and 1.2. */
export function mayBeThousands(text: string, lang: Lang): boolean {
  const read = parseNumber(withoutLooseSpaces(text), 'count', lang);
  return !read.ok && read.refusals.includes('NUMBER_AMBIGUOUS');
}

/** Spaces between digits stay: « 10 20 » is two numbers. */
export function withoutLooseSpaces(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/(?<!\d) | (?!\d)/g, '');
}

/** `parseNumber` with spaces around any sign. NaN, which passes no comparison, if it is unreadable or has more decimals. */
export function numberIn(text: string, kind: NumberKind, notation?: NumberNotation, decimals = 0): number {
  const read = parseNumber(withoutLooseSpaces(text), kind, notation);
  const plain = read.ok ? decimalText(read.value) : 'NaN';
  return (plain.split('.')[1] ?? '').length > decimals ? Number.NaN : Number(plain);
}

/** A percentage above 0 and up to 100, in hundredths of a per cent. */
export function parseShare(text: string): number | null {
  const read = parseNumber(text, 'percent', null, 2);
  const share = read.ok && read.value.scale === 0 ? Number(read.value.digits) : 0;
  return share >= 1 && share <= 10_000 ? share : null;
}
