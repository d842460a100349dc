import { decimalText, hundredthsOf } from '#kit/base/decimal.ts';
import { type NumberKind, type NumberNotation, parseNumber } from '#kit/base/parse-number.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';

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

/**
 * Reads a number as French tables write it: « 1 234,5 », « 1 234 », « 12.5 »; an amount with or without « € », « k€ », « M€ »,
 * « Md€ ». `powerOfTen` is what the heading says of the whole column (3 for « (k€) »). « env. 40 » and « 40-50 » are kept as the
 * source's words. « 1,234 » may be one or a thousand: refused unless the `notation` settles it.
 */
export function readNumber(
  text: string,
  measure: NumberKind,
  powerOfTen = 0,
  notation: NumberNotation = null,
): Result<ReadNumber, NumberFault> {
  const said = tidyValue(text);
  if (saysNothing(said) && /^$|[\p{L}?–—-]/u.test(said)) return ok({ is: 'blank' });
  if (said.length <= 200 && (roughly.test(said) || between.test(said)))
    return ok({ is: 'words', words: said });
  const read = parseNumber(said, measure, notation, powerOfTen);
  if (!read.ok) return read;
  const number = decimalText(read.value);
  if (/\.\d{7}/.test(number)) return refuse('NUMBER_TOO_FINE');
  if (/\d{16}/.test(number)) return refuse('NUMBER_TOO_LARGE');
  if (measure !== 'money') return ok({ is: 'number', number });
  const cents = hundredthsOf(read.value);
  return cents === null ? refuse('NUMBER_TOO_FINE') : ok({ is: 'money', cents });
}
