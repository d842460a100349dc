import { type Decimal, type DecimalMark, parseDecimal, unitPower } from '#kit/base/decimal.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { plainNumber } from '../model/figure.rules.ts';
import type { Measure } from '../model/indicator.rules.ts';

export type NumberFault = 'NUMBER_UNREAD' | 'NUMBER_AMBIGUOUS' | 'NUMBER_TOO_FINE' | 'NUMBER_TOO_LARGE';

/** What a cell holds: a number or an amount; the source's own words where it gives no single number; or nothing. */
export type ReadNumber =
  | { readonly is: 'number'; readonly number: string }
  | { readonly is: 'money'; readonly cents: bigint }
  | { readonly is: 'words'; readonly words: string }
  | { readonly is: 'blank' };

const roughly =
  /^(?:env(?:\.|iron)?|~|≈|±|>|<|≥|≤|\+ ?de|plus de|moins de|pr[èe]s de|about|around|over|under|nearly|more than|less than)\s*\d/i;
const between =
  /^\d[\d\s\u00a0\u202f.,]*(?:-|–|à|a|to|et|\/)\s*\d[\d\s\u00a0\u202f.,]*(?:\s*[\p{L}€%. ]+)?$/iu;
const written =
  /^([-−+]?)(€ ?)?(\d(?:[\d .,'’]*\d)?) ?(k|m|bn?|mds?|milliers?|millions?|milliards?)? ?((?:d['’])?(?:€|eur|euros?))?$/i;

/**
 * Reads a number as French tables write it: « 1 234,5 », « 1 234 », « 12.5 »; an amount with or without « € », « k€ », « M€ »,
 * « Md€ ». `powerOfTen` is what the heading says of the whole column (3 for « (k€) »). « env. 40 » and « 40-50 » are kept as the
 * source's words. « 1,234 » may be one or a thousand: refused unless the column's decimal `mark` is known.
 */
export function readNumber(
  text: string,
  measure: Measure,
  powerOfTen = 0,
  mark: DecimalMark | null = null,
): Result<ReadNumber, NumberFault> {
  const said = tidyValue(text);
  if (saysNothing(said) && /^$|[\p{L}?–—-]/u.test(said)) return ok({ is: 'blank' });
  if (said.length <= 200 && (roughly.test(said) || between.test(said)))
    return ok({ is: 'words', words: said });
  const match = written.exec(said);
  if (!match) return refuse('NUMBER_UNREAD');
  const [, sign = '', before, digits = '', multiple = '', after] = match;
  if (measure === 'number' && /[€a-z]/i.test(said)) return refuse('NUMBER_UNREAD');
  const read = parseDecimal(digits, mark);
  if (!read.ok) return read;
  const decimal = read.value;
  // A cell that says its own unit is not of the column's.
  const shift =
    before || multiple || after ? (unitPower(`${multiple.replace(/^b$/i, 'bn')} €`) ?? 0) : powerOfTen;
  const negative = sign === '-' || sign === '−';
  if (measure === 'number') return numberOf(decimal, shift, negative);
  return moneyOf(decimal, shift, negative);
}

function numberOf(
  { digits, scale }: Decimal,
  shift: number,
  negative: boolean,
): Result<ReadNumber, NumberFault> {
  const moved = digits + '0'.repeat(Math.max(0, shift - scale));
  const left = Math.max(0, scale - shift);
  const padded = moved.padStart(left + 1, '0');
  const whole = padded.slice(0, padded.length - left).replace(/^0+(?=\d)/, '');
  const text = plainNumber(left === 0 ? whole : `${whole}.${padded.slice(-left)}`);
  if ((text.split('.')[1] ?? '').length > 6) return refuse('NUMBER_TOO_FINE');
  if (whole.length > 15) return refuse('NUMBER_TOO_LARGE');
  return ok({ is: 'number', number: negative && text !== '0' ? `-${text}` : text });
}

function moneyOf(
  { digits, scale }: Decimal,
  shift: number,
  negative: boolean,
): Result<ReadNumber, NumberFault> {
  const power = shift + 2 - scale;
  const all = BigInt(digits) * 10n ** BigInt(Math.max(0, power));
  const divisor = 10n ** BigInt(Math.max(0, -power));
  if (all % divisor !== 0n) return refuse('NUMBER_TOO_FINE');
  const cents = all / divisor;
  if (cents >= 10n ** 17n) return refuse('NUMBER_TOO_LARGE');
  return ok({ is: 'money', cents: negative ? -cents : cents });
}
