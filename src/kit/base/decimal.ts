import { ok, type Result, refuse } from './result.ts';
import { plainWords, tidyValue } from './text.ts';

/** An exact number: `digits` times ten to the power of minus `scale`. */
export interface Decimal {
  readonly digits: string;
  readonly scale: number;
}

export type DecimalMark = ',' | '.';

const grouped = /^(\d+|\d{1,3}(?:[ '’]\d{3})+)(?:[.,](\d+))?$/;
const groupedByCommas = /^([1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$/;
const groupedByPoints = /^([1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/;
const ambiguous = /^[1-9]\d{0,2}[.,]\d{3}$/;

/**
 * An unsigned number as French or English writes it: « 1 234,5 », "1,234.5", « 1.234,5 ». « 1,234 » may be one or a thousand,
 * and is refused unless the decimal mark is known.
 */
export function parseDecimal(
  text: string,
  mark: DecimalMark | null = null,
): Result<Decimal, 'NUMBER_UNREAD' | 'NUMBER_AMBIGUOUS'> {
  if (ambiguous.test(text)) {
    if (mark === null) return refuse('NUMBER_AMBIGUOUS');
    return ok({ digits: text.replace(/\D/, ''), scale: text.includes(mark) ? 3 : 0 });
  }
  const match = grouped.exec(text) ?? groupedByCommas.exec(text) ?? groupedByPoints.exec(text);
  if (match === null) return refuse('NUMBER_UNREAD');
  const [, whole = '', decimals = ''] = match;
  return ok({ digits: whole.replace(/\D/g, '') + decimals, scale: decimals.length });
}

/** With a point and without needless zeros: « -12.5 ». */
export function decimalText({ digits, scale }: Decimal): string {
  const padded = digits.replace(/^-?0*/, '').padStart(scale + 1, '0');
  const point = padded.length - scale;
  const decimals = padded.slice(point).replace(/(?<!0)0+$/, '');
  return (/^-0*[1-9]/.test(digits) ? '-' : '') + padded.slice(0, point) + (decimals && `.${decimals}`);
}

/** How many decimals a text such as "-12.50" has. */
export function scaleOf(text: string): number {
  const point = text.indexOf('.');
  return point < 0 ? 0 : text.length - point - 1;
}

/** That text times ten to the power of `scale`. Further decimals are dropped. */
export function scaled(text: string, scale: number): bigint {
  const [whole = '', fraction = ''] = text.split('.');
  return BigInt(whole + fraction.padEnd(scale, '0').slice(0, scale));
}

/** The reverse, with every decimal kept. */
export function fixedText(units: bigint, scale: number): `${number}` {
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, '0');
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return `${units < 0n ? '-' : ''}${text}` as `${number}`;
}

/** In hundredths; null if it is finer. */
export function hundredthsOf({ digits, scale }: Decimal): bigint | null {
  const [all, divisor] = [BigInt(digits) * 100n, 10n ** BigInt(scale)];
  return all % divisor === 0n ? all / divisor : null;
}

/** The decimal mark of a column, from the cells that can be read only one way. Null when none tells, or they disagree. */
export function decimalMarkOf(cells: Iterable<string>): DecimalMark | null {
  const marks = new Set<DecimalMark>();
  for (const cell of cells) {
    const number = /\d(?:[\d .,'’]*\d)?/.exec(tidyValue(cell))?.[0] ?? '';
    const last = number.match(/[.,]/g)?.at(-1);
    const read = parseDecimal(number);
    if (last === undefined || !read.ok) continue;
    marks.add((last === ',') === read.value.scale > 0 ? ',' : '.');
  }
  return marks.size === 1 ? ([...marks][0] ?? null) : null;
}

const multiples: readonly (readonly [RegExp, number])[] = [
  [/\b(?:milliards?|billions?|(?:mds?|mrds?|bn|g) ?(?:d )?eur(?:os?)?|eur ?bn|mds?|mrds?)\b/, 9],
  [/\b(?:millions?|mio|(?:m|mn) ?(?:d )?eur(?:os?)?|eur ?(?:m|mn)|en m|1 ?000 ?000)\b/, 6],
  [/\b(?:milliers?|mille|thousands?|(?:k|kilo) ?(?:d )?eur(?:os?)?|eur ?k|k|ke|(?:x ?)?1 ?000|000s?)\b/, 3],
];

/**
 * The power of ten that a heading or a unit states: 3 for « (k€) », « [kEUR] » or « en milliers d’euros ». Null for a multiple
 * that is not supported, such as « en centaines » or « en centimes ».
 */
export function unitPower(text: string): number | null {
  // A threshold is no unit: « Contrats de plus de 10 k€ ».
  const bare = text.replace(/(?:[<>≤≥]|plus de|moins de|over|under|above|pour|per) ?\d[\d\s.,]*\S*/gi, ' ');
  const words = plainWords(bare.replace(/\(m\)|\[m\]/gi, ' M€ ').replaceAll('€', ' eur ')).replace(
    /(\d{4})(?=[km])/,
    '$1 ',
  );
  if (/\b(?:dizaines?|centaines?|centimes?|cents|tens|hundreds)\b/.test(words)) return null;
  return multiples.find(([pattern]) => pattern.test(words))?.[1] ?? 0;
}

/** True when a heading or a cell names a currency other than the euro. */
export function namesOtherCurrency(text: string): boolean {
  return /(?![€¤])\p{Sc}|\b[km]?(?:usd|gbp|chf|cad|jpy|cny|xpf|frf)\b|\b(?:dollars?|francs?|sterling|yens?)\b/iu.test(
    text.replaceAll('_', ' '),
  );
}
