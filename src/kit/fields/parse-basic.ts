// The types of field whose reading needs no library, so that the browser can test conditions on them too.
import { decimalText } from '../base/decimal.ts';
import { readAmount } from '../base/money.ts';
import { numberIn, parseNumber } from '../base/parse-number.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { parseSiret, sirenIn } from '../base/siren.ts';
import { tidyValue } from '../base/text.ts';
import { readLink } from '../base/web-address.ts';
import { parseDate, parseDayNumber } from '../dates/parse-date.ts';
import { readDate } from './cells.ts';
import { type FaultCode, faultOf } from './faults.ts';
import type { FieldFault, FieldOptions, Notation, Parser } from './field.ts';

type Parsed = Result<string, FieldFault>;

/** A parser from a function that answers null for what it cannot read. */
export function parser(
  read: (text: string, notation: Notation) => string | null,
  fault: FaultCode | FieldFault,
): Parser {
  return (text, notation) => {
    const value = read(text, notation);
    return value === null ? refuse(typeof fault === 'string' ? faultOf(fault) : fault) : ok(value);
  };
}

function parseAnyNumber(text: string, { decimalMark, lang }: Notation): Parsed {
  const read = parseNumber(text, 'number', decimalMark ?? lang);
  if (!read.ok)
    return refuse(faultOf(read.refusals[0] === 'NUMBER_AMBIGUOUS' ? 'NUMBER_AMBIGUOUS' : 'NUMBER_INVALID'));
  const number = decimalText(read.value);
  return /^-?\d{16}|\.\d{21}/.test(number) ? refuse(faultOf('NUMBER_INVALID')) : ok(number);
}

function integerParser(min: number, max: number): Parser {
  return (text, { decimalMark, lang }) => {
    const value = numberIn(text, 'count', decimalMark ?? lang);
    if (value >= min && value <= max) return ok(String(value));
    return refuse(faultOf('COUNT_INVALID', { text: `${min}–${max}` }));
  };
}

function parseAmount(text: string, notation: Notation): Parsed {
  const read = readAmount(text, notation.decimalMark ?? notation.lang);
  if (read.ok && read.value !== null) return ok(String(read.value));
  return refuse(faultOf(read.ok ? 'AMOUNT_INVALID' : (read.refusals[0] ?? 'AMOUNT_INVALID')));
}

function readPartialDate(text: string, { dateOrder }: Notation): string | null {
  if (!dateOrder) return readDate(text).date;
  const read = parseDate(text, dateOrder);
  return read.ok ? read.value : parseDayNumber(text);
}

export function readDay(text: string, { lang, dateOrder }: Notation): string | null {
  // In French 03/04/2026 is 3 April. An English reader may mean 4 March, so it is not guessed.
  const day = readPartialDate(text, { dateOrder: dateOrder ?? (lang === 'fr' ? 'day-first' : 'mixed') });
  return day !== null && /^(19|2[01])\d\d-\d\d-\d\d$/.test(day) ? day : null;
}

/** Kept as it is written, with its extension or a second number. */
function readPhone(text: string): string | null {
  return text.replace(/\D/g, '').length >= 4 && !text.includes('@') ? tidyValue(text) : null;
}

/** A type that is not listed here is read as it is written. */
export function basicParser({ type, min, max }: Pick<FieldOptions, 'type' | 'min' | 'max'>): Parser {
  switch (type) {
    case 'phone':
      return parser(readPhone, 'PHONE_INVALID');
    case 'link':
      return parser(readLink, 'WEBSITE_INVALID');
    case 'integer':
      return integerParser(min ?? 0, max ?? 999_999_999);
    case 'year':
      return integerParser(min ?? 1900, max ?? 2199);
    case 'number':
      return parseAnyNumber;
    case 'amount':
      return parseAmount;
    case 'date':
      return parser(readPartialDate, 'DATE_INVALID');
    case 'day':
      return parser(readDay, 'DAY_INVALID');
    case 'siren':
      return parser(sirenIn, 'SIREN_INVALID');
    case 'siret':
      return parser(parseSiret, 'SIRET_INVALID');
    default:
      return (text) => ok(text);
  }
}
