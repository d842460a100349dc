// How each type of field reads one value.
import { parseBoolean } from '../base/boolean.ts';
import { type DecimalMark, parseDecimal } from '../base/decimal.ts';
import { isEmail } from '../base/email.ts';
import { readAmount } from '../base/money.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { parseSiren, parseSiret } from '../base/siren.ts';
import { plainWords, tidyValue } from '../base/text.ts';
import { readLink } from '../base/web-address.ts';
import { momentOf } from '../dates/calendar.ts';
import { parseDate, parseDayNumber } from '../dates/parse-date.ts';
import { parseHour } from '../dates/parse-hour.ts';
import { readDate } from './cells.ts';
import { type FaultCode, faultOf, unknownChoices } from './faults.ts';
import type { FieldChoice, FieldFault, FieldOptions, Notation, Parser } from './field.ts';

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

function markOf(text: string, { lang, decimalMark }: Notation): DecimalMark | null {
  // French has no decimal point, but French keypads do: « 1.234 » stays ambiguous.
  return decimalMark ?? (lang === 'en' ? '.' : lang === 'fr' && text.includes(',') ? ',' : null);
}

function parseNumber(text: string, notation: Notation): Parsed {
  const read = parseDecimal(text.replace(/^[-+−] ?/, ''), markOf(text, notation));
  if (!read.ok)
    return refuse(faultOf(read.refusals[0] === 'NUMBER_AMBIGUOUS' ? 'NUMBER_AMBIGUOUS' : 'NUMBER_INVALID'));
  const { digits, scale } = read.value;
  const whole = digits.slice(0, digits.length - scale).replace(/^0+(?=\d)/, '');
  const decimals = digits.slice(digits.length - scale).replace(/(?<!0)0+$/, '');
  if (whole.length > 15 || decimals.length > 20) return refuse(faultOf('NUMBER_INVALID'));
  const number = decimals === '' ? whole : `${whole}.${decimals}`;
  return ok(/^[-−]/.test(text) && number !== '0' ? `-${number}` : number);
}

function integerParser(min: number, max: number): Parser {
  return (text, notation) => {
    const read = parseNumber(/^[\d\s]+$/.test(text) ? text.replace(/\s/g, '') : tidyValue(text), notation);
    // In French « 1,000 » is one with three decimals, but whoever types it for a count may mean a thousand.
    const isDoubtful = read.ok && !notation.decimalMark && /[.,]000$/.test(text) && read.value.length < 4;
    const value = read.ok && !isDoubtful ? Number(read.value) : Number.NaN;
    if (Number.isInteger(value) && value >= min && value <= max) return ok(String(value));
    return refuse(faultOf('COUNT_INVALID', { text: `${min}–${max}` }));
  };
}

function parseAmount(text: string, { decimalMark }: Notation): Parsed {
  // Only a file's own decimal mark settles « 1,234 »: a language is not sure enough for money.
  const group = decimalMark === '.' ? /(?<=\d),(?=\d{3}(?!\d))/g : /(?<=\d)\.(?=\d{3}(?!\d))/g;
  const read = readAmount(decimalMark ? text.replace(group, ' ') : text);
  if (read.ok && read.value !== null) return ok(String(read.value));
  return refuse(faultOf(read.ok ? 'AMOUNT_INVALID' : (read.refusals[0] ?? 'AMOUNT_INVALID')));
}

function readPartialDate(text: string, { dateOrder }: Notation): string | null {
  if (!dateOrder) return readDate(text).date;
  const read = parseDate(text, dateOrder);
  return read.ok ? read.value : parseDayNumber(text);
}

function readDay(text: string, { lang, dateOrder }: Notation): string | null {
  // In French 03/04/2026 is 3 April. An English reader may mean 4 March, so it is not guessed.
  const day = readPartialDate(text, { dateOrder: dateOrder ?? (lang === 'fr' ? 'day-first' : 'mixed') });
  return day !== null && /^(19|2[01])\d\d-\d\d-\d\d$/.test(day) ? day : null;
}

/** With its offset, or as a day and an hour in the instance's time zone. It is kept to the minute. */
function readInstant(text: string, notation: Notation): string | null {
  const [, exactDay] =
    /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  if (exactDay)
    return readDay(exactDay, notation) && new Date(Math.floor(Date.parse(text) / 60_000) * 60_000).toJSON();
  const [, day = '', hour = ''] =
    /^(.+?)(?:T|,? (?:à |at )?)(\d{1,2} ?(?:[:h][\d :]*(?:[ap]m)?|[ap]m))$/i.exec(tidyValue(text)) ?? [];
  return momentOf(readDay(day, notation) ?? '', parseHour(hour) ?? '')?.toISOString() ?? null;
}

/** Also by the field's own names for them, such as « Payée » and « Non payée ». */
function readYesNo(text: string, choices: readonly FieldChoice[]): string | null {
  const yes = parseBoolean(text);
  if (yes !== null) return yes ? 'yes' : 'no';
  const isNamed = (name: string): boolean => name.toLowerCase() === text.toLowerCase();
  const names = ({ label, exportLabel = label }: FieldChoice): string[] => [
    label.fr,
    label.en,
    exportLabel.fr,
    exportLabel.en,
  ];
  return choices.find((one) => names(one).some(isNamed))?.code ?? null;
}

function readEmail(text: string): string | null {
  const address = tidyValue(text).toLowerCase();
  return isEmail(address) ? address : null;
}

/** Kept as it is written, with its extension or a second number. */
function readPhone(text: string): string | null {
  return text.replace(/\D/g, '').length >= 4 && !text.includes('@') ? tidyValue(text) : null;
}

/** A choice by its name in either language, on pages or in files, otherwise by its code. Of two with the same name, the later one. */
export function choiceParser(
  choices: readonly FieldChoice[],
  simplify: (text: string) => string = plainWords,
): Parser {
  const wordsOf = (text: string): string => simplify(text) || text;
  const codes = new Map([
    ...choices.map(({ code }) => [wordsOf(code), code] as const),
    ...choices.flatMap(({ code, exportLabel }) =>
      exportLabel ? [exportLabel.en, exportLabel.fr].map((name) => [wordsOf(name), code] as const) : [],
    ),
    ...choices.map(({ code, label }) => [wordsOf(label.en), code] as const),
    ...choices.map(({ code, label }) => [wordsOf(label.fr), code] as const),
  ]);
  const exact = new Map(choices.map(({ code, label }) => [label.fr, code]));
  return (text) => {
    const code = exact.get(text) ?? codes.get(wordsOf(text));
    return code === undefined ? refuse(unknownChoices([text])) : ok(code);
  };
}

export function typeParser({ type, min, max }: FieldOptions, choices: readonly FieldChoice[]): Parser {
  switch (type) {
    case 'text':
    case 'long':
    case 'markdown':
      return (text) => ok(text);
    case 'email':
      return parser(readEmail, 'ADDRESS_INVALID');
    case 'phone':
      return parser(readPhone, 'PHONE_INVALID');
    case 'link':
      return parser(readLink, 'WEBSITE_INVALID');
    case 'integer':
      return integerParser(min ?? 0, max ?? 999_999_999);
    case 'year':
      return integerParser(min ?? 1900, max ?? 2199);
    case 'number':
      return parseNumber;
    case 'amount':
      return parseAmount;
    case 'date':
      return parser(readPartialDate, 'DATE_INVALID');
    case 'day':
      return parser(readDay, 'DAY_INVALID');
    case 'hour':
      return parser(parseHour, 'HOUR_INVALID');
    case 'instant':
      return parser(readInstant, 'INSTANT_INVALID');
    case 'boolean':
      return parser((text) => readYesNo(text, choices), 'BOOLEAN_INVALID');
    case 'siren':
      return parser((text) => parseSiren(text) ?? parseSiret(text)?.slice(0, 9) ?? null, 'SIREN_INVALID');
    case 'siret':
      return parser(parseSiret, 'SIRET_INVALID');
    case 'choice':
    case 'choices':
      return choiceParser(choices);
  }
}
