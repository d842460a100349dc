import { parseBoolean } from '#kit/base/boolean.ts';
import { parseCountry } from '#kit/base/countries.ts';
import { inEuroCents, splitCurrency } from '#kit/base/currency.ts';
import { namesOtherCurrency } from '#kit/base/decimal.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Cents, hundredthsText } from '#kit/base/money.ts';
import type { NumberNotation } from '#kit/base/parse-number.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { type DateOrder, parseDate, parseDayNumber } from '#kit/dates/parse-date.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import { lengthMax } from '#kit/fields/describe.ts';
import { formName } from '#kit/fields/form.ts';
import { splitNames } from '#kit/imports/rows.ts';
import {
  type FactContent,
  type FactKind,
  type FactType,
  factKinds,
  factTypes,
  hasParties,
  isAccounts,
  isYearly,
  isYearTotal,
  kindsOf,
  measures,
  type Party,
} from '../figures/data/fact.rules.ts';
import { readHeadcount } from '../figures/read-headcount.rules.ts';
import { readNumber } from '../figures/read-number.rules.ts';
import { type FactField, type FactKey, factFields } from './fields.rules.ts';

const givenNames = [...new Set(Object.values(factFields).map(formName))] as FactField[];

/** A fact as typed in a form or a file. */
export type GivenFact = Readonly<Record<FactField, string>>;

export function givenFact(text: (field: FactField) => string): GivenFact {
  return Object.fromEntries(givenNames.map((field) => [field, tidyValue(text(field))])) as GivenFact;
}

export type FactFaultCode =
  | 'DATE_MISSING'
  | 'DATE_UNREAD'
  | 'DATE_AMBIGUOUS'
  | 'DATE_SHORT_YEAR'
  | 'DATE_TO_COME'
  | 'CLOSED_BEFORE_OPENING'
  | 'VALUE_MISSING'
  | 'VALUE_NOT_EXACT'
  | 'VALUE_NEGATIVE'
  | 'NUMBER_UNREAD'
  | 'NUMBER_AMBIGUOUS'
  | 'NUMBER_ROUNDED'
  | 'NUMBER_TOO_FINE'
  | 'NUMBER_TOO_LARGE'
  | 'AMOUNT_TOO_SMALL'
  | 'CURRENCY_UNKNOWN'
  | 'CURRENCY_CONFLICT'
  | 'EUROS_UNEXPECTED'
  | 'HEADCOUNT_INVALID'
  | 'PERCENT_INVALID'
  | 'YES_OR_NO'
  | 'KIND_UNKNOWN'
  | 'KIND_OF_TOTAL'
  | 'COUNTRY_UNKNOWN'
  | 'COUNTRY_IS_FRANCE'
  | 'TOO_MANY_PARTIES'
  | 'FACT_TEXT_TOO_LONG';

export interface FactFault {
  readonly field: FactField;
  readonly code: FactFaultCode;
}

/** What a file says about a whole column. */
export interface Conventions {
  /** Of ten: 3 for « (k€) ». */
  readonly power: number;
  readonly mark: NumberNotation;
  readonly order: DateOrder;
}

export const typedIn = (lang?: Lang): Conventions => ({ power: 0, mark: lang, order: 'day-first' });

function lookUp<Code extends string>(
  names: Readonly<Record<Code, Said>>,
  others: Readonly<Partial<Record<NoInfer<Code>, string>>>,
): (text: string) => Code | null {
  const codes = new Map<string, Code>();
  for (const [code, { fr, en }] of Object.entries<Said>(names))
    for (const name of [code, fr, en, ...(others[code as Code]?.split(', ') ?? [])])
      codes.set(plainWords(name), code as Code);
  return (text) => codes.get(plainWords(text)) ?? null;
}

export const parseFactType: (text: string) => FactType | null = lookUp(factTypes, {
  round: 'levée, tour, tour de table, funding',
  grant: 'aide, subventions, grants',
  debt: 'dette, prêt, emprunt, loan, venture debt',
  turnover:
    'CA, CA HT, chiffre d’affaires HT, chiffres d’affaires, chiffre affaires, revenue, revenues, sales',
  net_turnover: 'CA hors volume d’affaires, net revenue',
  headcount:
    'effectifs, salariés, nombre de salariés, effectif moyen, effectif salarié, number of employees, employees, staff',
  held_share: 'part détenue, share held',
  listed: 'cotée, coté',
  office: 'bureau, implantation',
});

const kindNamed: (text: string) => FactKind | null = lookUp(factKinds, {
  seed: 'pre-seed, preseed, business angels, pré-amorçage, angel, love money',
  series_a: 'A',
  series_b: 'B',
  series_c: 'C',
  late_stage: 'série D, série E, série F, series D, series E, series F, D, E, F',
  convertible: 'OC, BSA AIR, convertible note',
  crowdfunding: 'crowdequity, crowdfunding',
  year_total: 'total annuel, cumul annuel, annual total, yearly total',
  acquisition: 'M&A, fusion, merger',
  buyout: 'LBO',
  secondary: 'secondary market, secondary',
});

const stagesWithoutSeries =
  /^(?:growth(?: (?:equity|capital|stage))?(?: vc)?|later? (?:stage(?: vc)?|vc)|(?:capital )?(?:croissance|developpement)|expansion|scale ?up)$/;

/** "Growth" and "late stage" are said of rounds of any size. Only Totem's own code, `late_stage`, means a series D or later. */
export function namesNoSeries(text: string): boolean {
  return text.toLowerCase() !== 'late_stage' && stagesWithoutSeries.test(plainWords(text));
}

export function parseFactKind(text: string): FactKind | null {
  return namesNoSeries(text) ? null : kindNamed(text);
}

type Money = { readonly cents: Cents; readonly currency: string | null };

export function readMoney(
  text: string,
  { power, mark }: Pick<Conventions, 'power' | 'mark'>,
): Result<Money, FactFaultCode> {
  if (/\de[+-]?\d/i.test(text)) return refuse('NUMBER_ROUNDED');
  const { currency, rest } = splitCurrency(text);
  if (namesOtherCurrency(rest)) return refuse('CURRENCY_UNKNOWN');
  const read = readNumber(currency === null ? rest : `${rest} €`, 'money', power, mark);
  if (!read.ok) return read;
  if (read.value.is !== 'money') return refuse('VALUE_NOT_EXACT');
  return read.value.cents < 0n ? refuse('VALUE_NEGATIVE') : ok({ cents: read.value.cents, currency });
}

/** Below 1,000, a deal or a valuation was almost surely typed in thousands or millions. */
export const smallestDeal = 100_000n;

type Fail = (field: FactField, code: FactFaultCode) => null;
type Amount = Pick<FactContent, 'cents' | 'currency' | 'euroCents'>;
const noAmount: Amount = { cents: null, currency: null, euroCents: null };

function readAmount(type: FactType, given: GivenFact, conventions: Conventions, fail: Fail): Amount | null {
  if (saysNothing(given.value)) {
    if (!saysNothing(given.euros))
      return readAmount(
        type,
        { ...given, value: given.euros, currency: '', euros: '' },
        { ...conventions, power: 0 },
        fail,
      );
    return measures[type] === 'deal' ? noAmount : fail('value', 'VALUE_MISSING');
  }
  const read = readMoney(given.value, conventions);
  if (!read.ok) return fail('value', read.refusals[0] ?? 'NUMBER_UNREAD');
  const { cents } = read.value;
  if (cents < smallestDeal && !isYearly(type)) return fail('value', 'AMOUNT_TOO_SMALL');
  const stated = splitCurrency(given.currency.replace(/^[a-z]{3}$/, (code) => code.toUpperCase()));
  if (stated.rest !== '') return fail('currency', 'CURRENCY_UNKNOWN');
  const currency = stated.currency ?? read.value.currency ?? 'EUR';
  if ((read.value.currency ?? currency) !== currency) return fail('currency', 'CURRENCY_CONFLICT');
  if (saysNothing(given.euros)) return { cents, currency, euroCents: inEuroCents(cents, currency) };
  const euros = readMoney(given.euros, { ...conventions, power: 0 });
  if (!euros.ok) return fail('euros', euros.refusals[0] ?? 'NUMBER_UNREAD');
  if ((euros.value.currency ?? 'EUR') !== 'EUR' || (currency === 'EUR' && euros.value.cents !== cents))
    return fail('euros', 'EUROS_UNEXPECTED');
  if (euros.value.cents < smallestDeal && !isYearly(type)) return fail('euros', 'AMOUNT_TOO_SMALL');
  return { cents, currency, euroCents: euros.value.cents };
}

function readCount(type: FactType, text: string, { mark }: Conventions, fail: Fail): number | null {
  if (saysNothing(text)) return fail('value', 'VALUE_MISSING');
  if (measures[type] === 'yes_no') {
    const yes = parseBoolean(text);
    return yes === null ? fail('value', 'YES_OR_NO') : Number(yes);
  }
  const isShare = measures[type] === 'share';
  // People come in whole numbers, so « 1,200 » is not ambiguous.
  const bare = isShare ? text.replace(/ ?%$/, '') : text.replace(/^([1-9]\d{0,2})[.,](\d{3})$/, '$1$2');
  const read = isShare ? readNumber(bare, 'number', 2, mark) : readHeadcount(bare, 0, mark);
  if (read.ok && read.value.is === 'words') return fail('value', 'VALUE_NOT_EXACT');
  const number = read.ok && read.value.is === 'number' ? Number(read.value.number) : Number.NaN;
  if (Number.isInteger(number) && number >= 0 && number <= (isShare ? 10_000 : 10_000_000)) return number;
  return fail('value', isShare ? 'PERCENT_INVALID' : 'HEADCOUNT_INVALID');
}

function readDate(
  field: FactField,
  text: string,
  order: DateOrder,
  today: string,
  fail: Fail,
): PartialDate | null {
  if (saysNothing(text)) return fail(field, 'DATE_MISSING');
  const read = parseDate(parseDayNumber(text) ?? text.replace(/^([12])[ ,.](\d{3})$/, '$1$2'), order);
  if (!read.ok) return fail(field, read.refusals[0] ?? 'DATE_UNREAD');
  return earliestDay(read.value) > today ? fail(field, 'DATE_TO_COME') : read.value;
}

const partiesMax = 40;

function readParties(text: string, fail: Fail): Party[] {
  if (saysNothing(text)) return [];
  const names = [...new Set(splitNames(text))];
  if (names.length > partiesMax) fail('parties', 'TOO_MANY_PARTIES');
  if (names.some((name) => name.length > 200)) fail('parties', 'FACT_TEXT_TOO_LONG');
  return names.map((name) => ({ name, slug: null }));
}

function readKind(type: FactType, text: string, fail: Fail): FactKind | null {
  if (Object.keys(kindsOf(type)).length === 0 || saysNothing(text) || /^(autre|other)$/i.test(text))
    return null;
  if (type === 'round' && namesNoSeries(text)) return null;
  const kind = parseFactKind(text);
  return kind !== null && kind in kindsOf(type) ? kind : fail('kind', 'KIND_UNKNOWN');
}

/** Reads a fact, or every fault in it. Parties come back as names only. */
export function readFact(
  type: FactType,
  given: GivenFact,
  today: string,
  conventions: Conventions = typedIn(),
): Result<FactContent, FactFault> {
  const faults: FactFault[] = [];
  const fail: Fail = (field, code) => {
    faults.push({ field, code });
    return null;
  };
  const text = (field: FactField & FactKey): string | null =>
    given[field].length > lengthMax(factFields[field])
      ? fail(field, 'FACT_TEXT_TOO_LONG')
      : given[field] || null;
  const flag = (field: FactField): boolean =>
    given[field] !== '' &&
    (/^x$/i.test(given[field]) || (parseBoolean(given[field]) ?? fail(field, 'YES_OR_NO') ?? false));
  const measure = measures[type];
  const isOffice = measure === 'place';
  const date = readDate('date', given.date, conventions.order, today, fail) ?? '';
  const isMoney = measure === 'deal' || measure === 'amount';
  const amount = (isMoney && readAmount(type, given, conventions, fail)) || noAmount;
  const number = isMoney || isOffice ? null : readCount(type, given.value, conventions, fail);
  const country = isOffice ? (parseCountry(given.country) ?? fail('country', 'COUNTRY_UNKNOWN')) : null;
  if (country === 'FR') fail('country', 'COUNTRY_IS_FRANCE');
  const until =
    isOffice && !saysNothing(given.until)
      ? readDate('until', given.until, conventions.order, today, fail)
      : null;
  if (until !== null && lastDay(until) < date) fail('until', 'CLOSED_BEFORE_OPENING');
  const named = readKind(type, given.kind, fail);
  const kind = type === 'round' && flag('yearTotal') ? 'year_total' : named;
  if (named !== null && named !== kind) fail('kind', 'KIND_OF_TOTAL');
  const content: FactContent = {
    type,
    date: isYearly(type) || isYearTotal({ kind }) ? date.slice(0, 4) : date,
    until,
    kind,
    ...amount,
    number,
    country,
    city: isOffice ? text('city') : null,
    parties: hasParties(type) ? readParties(given.parties, fail) : [],
    separate: measure === 'deal' && flag('separate'),
    confidential: flag('confidential'),
    note: text('note'),
  };
  return faults.length > 0 ? refuse(...faults) : ok(content);
}

/** Unless its author says otherwise, a correction is as confidential as what it replaces, and new accounts are confidential. */
export function withVisibility(type: FactType, given: GivenFact, replaced?: FactContent): GivenFact {
  const proposed = (replaced?.confidential ?? isAccounts(type)) ? 'yes' : 'no';
  return { ...given, confidential: given.confidential || proposed };
}

/** What the form of a new fact first holds. */
export function blankFact(type: FactType): GivenFact {
  return withVisibility(
    type,
    givenFact(() => ''),
  );
}

/** The texts that `readFact` reads back as the same fact. */
export function factAsGiven(fact: FactContent): GivenFact {
  const { number } = fact;
  const counts = {
    people: String(number),
    share: String((number ?? 0) / 100),
    yes_no: number ? 'yes' : 'no',
  };
  const measure = measures[fact.type];
  return {
    date: fact.date,
    value: measure in counts ? counts[measure as keyof typeof counts] : hundredthsText(fact.cents),
    currency: fact.currency === 'EUR' ? '' : (fact.currency ?? ''),
    euros:
      fact.euroCents === inEuroCents(fact.cents ?? 0n, fact.currency) ? '' : hundredthsText(fact.euroCents),
    kind: fact.kind ?? '',
    yearTotal: '',
    // A final semicolon keeps a name with a comma in one piece.
    parties: fact.parties
      .map((one) => one.name)
      .join(' ; ')
      .replace(/^[^;]*,[^;]*$/, '$& ;'),
    country: fact.country ?? '',
    city: fact.city ?? '',
    until: fact.until ?? '',
    separate: fact.separate ? 'yes' : '',
    confidential: fact.confidential ? 'yes' : 'no',
    note: fact.note ?? '',
  };
}
