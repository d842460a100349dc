// Computes the facts of a selection from what the register holds of a company.

import { addDays, addMonths, lastDay } from '#kit/dates/calendar.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import {
  type CompanyFact,
  currentFact,
  type FactsWithWords,
  type FactType,
  headcountIn,
  isBasedHere,
  isYearly,
  type Company as Listed,
  lacksAmount,
  latestFact,
  openOffices,
  raisedToDate,
  type Standing,
  totalOf,
  totalRaised,
  type YearBracket,
} from '#register/public.ts';
import { type Facts, type Range, ranges } from '../evaluator/condition.rules.ts';
import { compareDecimals, decimalOf, quotient } from '../evaluator/decimal.rules.ts';
import { type FactName, isYear, type MetricKey, splitFact } from './catalogue.rules.ts';

/** Why a fact is unknown. */
export type Gap =
  | 'not_recorded'
  | 'no_round'
  | 'not_assessed'
  | 'missing_year'
  | 'zero_base'
  | 'foreign_currency'
  | 'undisclosed'
  | 'imprecise_date'
  | 'stale'
  | 'bracket';

export interface Measure {
  readonly value: string | null;
  readonly gap?: Gap;
  /** What is known of a value that is not exact: a bracket, or a sum that lacks a part. */
  readonly range?: Range;
  /** The year that the gap is about, or that of a headcount which is not of the financial year. */
  readonly year?: number;
  /** Computed from at least one confidential figure. */
  readonly confidential?: true;
  readonly sources?: readonly string[];
}

export interface Reference {
  /** YYYY-MM-DD. */
  readonly asOf: string;
  /** The last closed financial year. */
  readonly year: number;
}

export type Company = Pick<Listed, 'facts' | 'activeFrom' | 'activeUntil'> & {
  readonly brackets?: readonly YearBracket[] | undefined;
};
type Measurer = (company: Company) => Measure;

/** Measures, as the evaluator reads them. */
export function factsOf(measures: Readonly<Partial<Record<string, Measure>>>): Facts {
  const values: Record<string, string | null> = {};
  let known: Map<string, Range> | undefined;
  for (const fact in measures) {
    const measure = measures[fact];
    values[fact] = measure?.value ?? null;
    if (measure?.range) known = (known ?? new Map<string, Range>()).set(fact, measure.range);
  }
  return known ? { ...values, [ranges]: known } : values;
}

/** The first and last day of a period. */
interface Window {
  readonly from: string;
  readonly to: string;
}

/** The function that measures one fact. Assessed facts and `counts_here` are left unknown, for the caller to fill in. */
export function measurerOf(fact: FactName, { asOf, year }: Reference): Measurer {
  const { key, period } = splitFact(fact);
  const years = yearsOf(period, year);
  const window = { from: startOf(period, asOf), to: asOf };
  switch (key) {
    case 'turnover':
    case 'net_turnover':
      return (company) => fromAccounts(company, key, [year], amount);
    case 'previous_turnover':
      return (company) => fromAccounts(company, 'turnover', [year - 1], amount);
    case 'total_turnover':
      return (company) => sumOf([turnoverIn(company, years)]);
    case 'growth':
    case 'net_growth':
      return (company) => growth(company, key === 'growth' ? 'turnover' : 'net_turnover', years, meanRate);
    case 'lowest_growth':
      return (company) => growth(company, 'turnover', years, lowestRate);
    case 'headcount':
      return (company) => headcount(company, { asOf, year });
    case 'raised':
      return ({ facts }) => (period === null ? raisedInAll(facts, window) : raised(facts.round, window));
    case 'resources':
      return (company) =>
        sumOf([turnoverIn(company, years), dealsIn([...company.facts.round, ...company.facts.debt], window)]);
    case 'valuation':
    case 'valuation_usd':
      return (company) => fromState(company, 'valuation', asOf, key === 'valuation' ? inEuros : inDollars);
    case 'held_share':
      return (company) => fromState(company, key, asOf, (one) => decimalOf(BigInt(one.number ?? 0), 2));
    case 'head_office_in_france':
      return (company) => fromState(company, key, asOf, (one) => String(one.number));
    case 'listed':
      return (company) => listed(company, asOf);
    case 'acquired':
      return (company) => acquired(company, asOf);
    case 'ipo_amount':
      return (company) => sumOf([dealsIn(exitsOf(company, 'ipo'), window)]);
    case 'offices_abroad':
      return (company) => offices(company, asOf);
    case 'company_age':
      return (company) => companyAge(company, asOf);
    case 'founded':
      return ({ activeFrom }) => (activeFrom ? { value: activeFrom.slice(0, 4) } : unknown('not_recorded'));
    case 'counts_here':
      return () => unknown('not_recorded');
    default:
      return () => unknown('not_assessed');
  }
}

function yearsOf(period: number | null, year: number): number[] {
  const first = period === null ? year : isYear(period) ? period : year - period + 1;
  return Array.from({ length: Math.max(year - first + 1, 0) }, (_, index) => first + index);
}

/** The types of company facts that each metric reads. */
const inputs: Readonly<Partial<Record<MetricKey, readonly FactType[]>>> = {
  turnover: ['turnover'],
  net_turnover: ['net_turnover'],
  previous_turnover: ['turnover'],
  total_turnover: ['turnover'],
  growth: ['turnover'],
  net_growth: ['net_turnover'],
  lowest_growth: ['turnover'],
  headcount: ['headcount'],
  raised: ['round'],
  resources: ['turnover', 'round', 'debt'],
  valuation: ['valuation'],
  valuation_usd: ['valuation'],
  held_share: ['held_share'],
  head_office_in_france: ['head_office_in_france'],
  listed: ['listed', 'exit'],
  acquired: ['exit'],
  ipo_amount: ['exit'],
  offices_abroad: ['office'],
};

/** Whether measuring this fact may read a company fact of this type and date. */
export function readsFact(
  fact: FactName,
  { year }: Reference,
  { type, date }: Pick<CompanyFact, 'type' | 'date'>,
): boolean {
  if (!inputs[splitFact(fact).key]?.includes(type)) return false;
  return !isYearly(type) || yearsRead(fact, year).includes(Number(date));
}

/** The years whose accounts or headcount this fact reads, when `year` is the last closed one. */
export function yearsRead(fact: FactName, year: number): number[] {
  const { key, period } = splitFact(fact);
  if (!inputs[key]?.some(isYearly)) return [];
  return key === 'previous_turnover' ? [year - 1] : yearsOf(period, year);
}

function startOf(period: number | null, asOf: string): string {
  if (period === null) return '0001-01-01';
  return isYear(period) ? `${period}-01-01` : addDays(addMonths(asOf, -12 * period), 1);
}

function unknown(gap: Gap): Measure {
  return { value: null, gap };
}

function citing(used: readonly Pick<CompanyFact, 'source' | 'confidential'>[], measure: Measure): Measure {
  if (used.length === 0) return measure;
  const sources = [...new Set(used.map((one) => one.source.title))];
  const cited: Partial<Measure> = used.some((one) => one.confidential)
    ? { sources, confidential: true }
    : { sources };
  // Not a spread: V8 may give each spread copy a hidden class of its own.
  return Object.assign({}, measure, cited);
}

function amount([cents = 0n]: readonly bigint[]): Measure {
  return { value: decimalOf(cents, 2) };
}

function rangeOf(low: number | string, high: number | string | null): Range {
  return { low: String(low), high: high === null ? null : String(high), isRanked: true };
}

function fromAccounts(
  { facts }: Company,
  type: FactType,
  years: readonly number[],
  compute: (cents: readonly bigint[]) => Measure,
): Measure {
  const used: CompanyFact[] = [];
  for (const year of years) {
    const fact = facts[type].find((one) => Number(one.date) === year);
    if (!fact) return { value: null, gap: 'missing_year', year };
    if (fact.euroCents === null) return citing([fact], { value: null, gap: 'foreign_currency', year });
    used.push(fact);
  }
  return used.length === 0
    ? unknown('not_recorded')
    : citing(used, compute(used.map((one) => one.euroCents ?? 0n)));
}

/** A yearly rate in per cent, as a fraction. */
type Rate = readonly [numerator: bigint, denominator: bigint];

function growth(
  company: Company,
  type: FactType,
  years: readonly number[],
  combine: (rates: Rate[]) => string,
): Measure {
  return fromAccounts(company, type, years, (cents) => {
    const bases = cents.slice(0, -1);
    const zero = years[bases.indexOf(0n)];
    if (zero !== undefined) return { value: null, gap: 'zero_base', year: zero };
    return { value: combine(bases.map((base, index) => [((cents[index + 1] ?? 0n) - base) * 100n, base])) };
  });
}

function meanRate(rates: readonly Rate[]): string {
  const [numerator, denominator] = rates.reduce(([a, b], [c, d]) => [a * d + c * b, b * d], [0n, 1n]);
  return quotient(numerator, denominator * BigInt(rates.length));
}

function lowestRate(rates: readonly Rate[]): string {
  return rates.map((rate) => quotient(...rate)).reduce((a, b) => (compareDecimals(a, b) <= 0 ? a : b));
}

/** The headcount that stands for the financial year. A company that has none takes that of the reference date. */
function headcount({ facts, brackets = [] }: Company, { asOf, year }: Reference): Measure {
  const exact = facts.headcount.map(({ date, number, source, confidential }) => {
    const value = Number(number);
    return { year: Number(date), value, high: value, source: source.title, confidential };
  });
  const all = [
    ...exact,
    ...brackets.map((one) => ({ ...one, value: one.low, high: one.high < Infinity ? one.high : null })),
  ].sort((a, b) => a.year - b.year);
  const chosen = headcountIn(all, year) ?? headcountIn(all, Number(asOf.slice(0, 4)));
  if (!chosen) return { value: null, gap: 'missing_year', year };
  const { value, high, source, confidential } = chosen;
  return {
    ...(value === high ? { value: String(value) } : { ...unknown('bracket'), range: rangeOf(value, high) }),
    ...(chosen.year !== year && { year: chosen.year }),
    sources: [source],
    ...(confidential && { confidential }),
  };
}

export function countsHere(standing: Standing): Measure {
  if (standing === 'unknown_town') return unknown('not_recorded');
  return { value: isBasedHere(standing) ? '1' : '0' };
}

/** Rounds outside the period do not say that there was none in it. */
function raised(rounds: readonly CompanyFact[], window: Window): Measure {
  return rounds.some((one) => mayFallIn(one, window))
    ? sumOf([dealsIn(rounds, window)])
    : unknown('not_recorded');
}

/** The rounds, unless a stated total to date gives more. */
function raisedInAll(facts: FactsWithWords, window: Window): Measure {
  const [ofRounds, stated] = [raised(facts.round, window), facts[raisedToDate]];
  if (!stated) return ofRounds;
  const round = facts.round.filter((one) => latestDayOf(one) <= window.to);
  const { euroCents, isComplete } = totalRaised({ ...facts, round }, window.to);
  if (euroCents === null || euroCents === totalOf(round).euroCents) return ofRounds;
  const cited = facts.round.filter((one) => mayFallIn(one, window));
  const atLeast = { ...ofRounds, range: rangeOf(decimalOf(euroCents, 2), null) };
  return citing(
    [stated, ...cited],
    isComplete && cited.length === round.length ? amount([euroCents]) : atLeast,
  );
}

/** Formulas before version 4 stored zero for a period without a recorded round. A snapshot keeps that zero, and pages show it as unknown. */
export function withoutAssumedZero(fact: FactName, measure: Measure): Measure {
  if (measure.value !== '0' || splitFact(fact).key !== 'raised') return measure;
  return { ...unknown('no_round'), ...(measure.confidential && { confidential: true }) };
}

function mayFallIn(deal: CompanyFact, { from, to }: Window): boolean {
  return earliestDay(deal.date) <= to && latestDayOf(deal) >= from;
}

/** The facts of one kind that enter a sum. */
interface Terms {
  readonly counted: readonly CompanyFact[];
  readonly cited: readonly CompanyFact[];
  /** Why the sum may be higher. */
  readonly missing: Measure | null;
}

function dealsIn(deals: readonly CompanyFact[], window: Window): Terms {
  const used = deals.filter((one) => mayFallIn(one, window));
  const gapOf = (deal: CompanyFact): Gap | null => {
    if (earliestDay(deal.date) < window.from || latestDayOf(deal) > window.to) return 'imprecise_date';
    if (!lacksAmount(deal)) return null;
    return deal.cents === null ? 'undisclosed' : 'foreign_currency';
  };
  const gap = used.map(gapOf).find((one) => one !== null);
  return {
    counted: used.filter((one) => gapOf(one) === null),
    // An empty period is known to be empty only through the deals outside it.
    cited: used.length > 0 || deals.some((one) => !one.confidential) ? used : deals,
    missing: gap ? unknown(gap) : null,
  };
}

function turnoverIn(company: Company, years: readonly number[]): Terms {
  const used = years.flatMap((year) => company.facts.turnover.find((one) => Number(one.date) === year) ?? []);
  const checked = fromAccounts(company, 'turnover', years, amount);
  return { counted: used, cited: used, missing: checked.value === null ? checked : null };
}

/** Where a term is missing, the others give a lower bound. */
function sumOf(terms: readonly Terms[]): Measure {
  const cents = totalOf(terms.flatMap((one) => one.counted)).euroCents ?? 0n;
  const cited = terms.flatMap((one) => one.cited);
  const missing = terms.find((one) => one.missing)?.missing;
  if (!missing) return citing(cited, amount([cents]));
  return citing(cited, cents > 0n ? { ...missing, range: rangeOf(decimalOf(cents, 2), null) } : missing);
}

/** A deal of a year or a month that was recorded during that period had taken place by the day on which it was recorded. */
function latestDayOf({ date, readOn }: CompanyFact): string {
  const end = endOf(date);
  return readOn < end && readOn >= earliestDay(date) ? readOn : end;
}

const monthEnds = new Map<string, string>();

/** `lastDay`, which is slow for a month. */
function endOf(date: string): string {
  if (date.length !== 7) return lastDay(date);
  const end = monthEnds.get(date) ?? lastDay(date);
  monthEnds.set(date, end);
  return end;
}

function fromState(
  { facts }: Company,
  type: FactType,
  asOf: string,
  read: (fact: CompanyFact) => string | null,
): Measure {
  const latest = latestFact(facts, type, asOf);
  if (!latest) return unknown('not_recorded');
  if (!currentFact(facts, type, asOf)) return citing([latest], unknown('stale'));
  const value = read(latest);
  return citing([latest], value === null ? unknown('foreign_currency') : { value });
}

function inEuros({ euroCents }: CompanyFact): string | null {
  return euroCents === null ? null : decimalOf(euroCents, 2);
}

function inDollars({ cents, currency }: CompanyFact): string | null {
  return currency === 'USD' && cents !== null ? decimalOf(cents, 2) : null;
}

function exitsOf({ facts }: Company, kind: CompanyFact['kind']): CompanyFact[] {
  return facts.exit.filter((one) => one.kind === kind);
}

/** An IPO counts unless a later statement says otherwise. */
function listed(company: Company, asOf: string): Measure {
  const ipo = exitsOf(company, 'ipo').findLast((one) => latestDayOf(one) <= asOf);
  const stated = latestFact(company.facts, 'listed', asOf);
  if (ipo && (!stated || stated.date <= ipo.date)) return citing([ipo], { value: '1' });
  return fromState(company, 'listed', asOf, (one) => String(one.number));
}

function acquired(company: Company, asOf: string): Measure {
  const used = exitsOf(company, 'acquisition').filter((one) => earliestDay(one.date) <= asOf);
  if (used.length === 0) return { value: '0' };
  return citing(
    used,
    used.some((one) => latestDayOf(one) <= asOf) ? { value: '1' } : unknown('imprecise_date'),
  );
}

function offices({ facts }: Company, asOf: string): Measure {
  if (facts.office.length === 0) return unknown('not_recorded');
  return citing(facts.office, { value: String(openOffices(facts, asOf).length) });
}

function companyAge({ activeFrom }: Company, asOf: string): Measure {
  if (!activeFrom) return unknown('not_recorded');
  const since = (day: string): number =>
    Number(asOf.slice(0, 4)) - Number(day.slice(0, 4)) - Number(asOf.slice(5) < day.slice(5));
  const most = since(earliestDay(activeFrom));
  const least = Math.max(since(endOf(activeFrom)), 0);
  if (most === least) return { value: String(most) };
  return { ...unknown('imprecise_date'), ...(least < most && { range: rangeOf(least, most) }) };
}
