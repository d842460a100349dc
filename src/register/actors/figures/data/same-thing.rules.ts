// When two reports say the same thing, and how to find such a report without comparing every pair.

import type { Cents } from '#kit/base/money.ts';
import { plainText } from '#kit/base/text.ts';
import { addDays, lastDay } from '#kit/dates/calendar.ts';
import { sourceKey } from '../../model/actor-fields.rules.ts';
import { type FactContent, isYearTotal, measures } from './fact.rules.ts';

/** A round is often announced some weeks after it closes. */
const announcementDays = 45;

const announcementEnds = new Map<string, string>();

/** The last day on which a deal of this date may be announced. Remembered, because date arithmetic is slow. */
function announcedBy(date: string): string {
  const end = announcementEnds.get(date) ?? addDays(lastDay(date), announcementDays);
  announcementEnds.set(date, end);
  return end;
}

/** Whether two dates may be those of one deal. */
export function areNearDates(a: string, b: string): boolean {
  const [first, second] = a <= b ? [a, b] : [b, a];
  return second.startsWith(first) || (first.length > 4 && announcedBy(first) >= second);
}

/** A fact without a source is taken to come from another source than any other. */
export interface SourcedFact extends FactContent {
  readonly source?: Parameters<typeof sourceKey>[0];
  readonly readOn?: string;
  readonly importId?: string | null | undefined;
}

/** Whether two facts of one company report the same thing. */
export function isSameThing(a: SourcedFact, b: SourcedFact): boolean {
  if (a.type !== b.type) return false;
  if (isYearTotal(a) || isYearTotal(b)) return a.kind === b.kind && a.date === b.date;
  if (measures[a.type] === 'deal') return !a.separate && !b.separate && isSameDeal(a, b);
  if (a.type !== 'office') return a.date === b.date;
  const [first, second] = a.date <= b.date ? [a, b] : [b, a];
  const reopened = first.until !== null && first.date !== second.date && first.until <= second.date;
  return !reopened && placeOf(a) === placeOf(b);
}

/** Sources round an amount, or convert it at different rates: the smaller is at least this share of the larger. */
const nearPercent = 90n;

export function areNear(a: Cents | null, b: Cents | null): boolean {
  return a !== null && b !== null && a * 100n >= b * nearPercent && b * 100n >= a * nearPercent;
}

/** One source that lists two amounts means two rounds. */
function areNearRounds(a: SourcedFact, b: SourcedFact): boolean {
  if (a.type !== 'round') return false;
  const isNear =
    areNear(a.euroCents, b.euroCents) || (a.currency === b.currency && areNear(a.cents, b.cents));
  return isNear && (!a.source || !b.source || sourceKey(a.source) !== sourceKey(b.source));
}

/** A source that is read again on another day may have corrected its amount. */
function readingOf({ source, readOn }: SourcedFact): string | null {
  return source ? `${sourceKey(source)} ${readOn}` : null;
}

/** Two known amounts of one date are two rounds if their stages differ, or if one list gives both and they are not near. */
function areTwoRounds(a: SourcedFact, b: SourcedFact): boolean {
  if (a.type !== 'round' || a.date !== b.date || a.cents === null || b.cents === null) return false;
  if (a.kind !== null && b.kind !== null && a.kind !== b.kind) return true;
  // A file that is imported again may have been corrected.
  if (a.importId && b.importId && a.importId !== b.importId) return false;
  const isOneList = readingOf(a) !== null && readingOf(a) === readingOf(b);
  return isOneList && a.currency === b.currency && !areNear(a.cents, b.cents);
}

function isSameDeal(a: SourcedFact, b: SourcedFact): boolean {
  const [first, second] = a.date <= b.date ? [a.date, b.date] : [b.date, a.date];
  const overlap = second.startsWith(first);
  const sameAmount =
    (a.euroCents !== null && a.euroCents === b.euroCents) ||
    (a.cents !== null && a.cents === b.cents && a.currency === b.currency);
  if (sameAmount || areNearRounds(a, b)) return areNearDates(first, second);
  if (!overlap || areTwoRounds(a, b)) return false;
  const oneUndisclosed = a.cents === null || b.cents === null;
  // Two funders may each give a grant or a loan on one day.
  if (a.type === 'grant' || a.type === 'debt') return oneUndisclosed && first.length > 4;
  if (first.length === 10) return true;
  if (a.kind !== null && b.kind !== null && a.kind !== b.kind) return false;
  return first.length > 4 || oneUndisclosed;
}

function placeOf({ country, city }: FactContent): string {
  return `${country} ${plainText(city ?? '')}`;
}

/** Where a fact is kept. Facts of one variant in a bucket match the same facts, so the bucket needs only one of them. */
type Slot = readonly [bucket: string, variant: string, isPreferredTo?: (kept: FactContent) => boolean];

function range(first: number, last: number): number[] {
  return Array.from({ length: Math.max(last - first + 1, 0) }, (_, index) => first + index);
}

function yearOf(date: string): number {
  return Number(date.slice(0, 4));
}

/** Months since year 0; January for a date without a month. */
function monthOf(date: string): number {
  return yearOf(date) * 12 + Number(date.slice(5, 7) || 1) - 1;
}

/** The year and the month that contain a more precise date. */
function periodsAround(date: string): string[] {
  return [4, 7].filter((length) => length < date.length).map((length) => date.slice(0, length));
}

function amountsOf({ euroCents, cents, currency }: FactContent): string[] {
  const own = cents === null || currency === 'EUR' ? [] : [`${cents} ${currency}`];
  return euroCents === null ? own : [...own, `${euroCents} EUR`];
}

/** Amounts of one band are near each other, and a near amount is at most two bands away. */
const bandWidth = Math.log(1.1);
const nearBands = [-2, -1, 0, 1, 2];

interface Band {
  readonly currency: string | null;
  readonly rank: number;
  readonly amount: 'cents' | 'euroCents';
}

function bandsOf(deal: FactContent): Band[] {
  if (deal.type !== 'round') return [];
  const band = (amount: Band['amount'], currency: string | null): Band[] =>
    deal[amount] ? [{ currency, amount, rank: Math.floor(Math.log(Number(deal[amount])) / bandWidth) }] : [];
  return [...band('euroCents', 'EUR'), ...(deal.currency === 'EUR' ? [] : band('cents', deal.currency))];
}

/** Of one source's rounds of a date and a band, the smallest and the largest match all that the others do. */
function bandSlots(deal: SourcedFact): Slot[] {
  return bandsOf(deal).flatMap(({ currency, rank, amount }): Slot[] => {
    const bucket = `near ${currency} ${rank} ${yearOf(deal.date)}`;
    const variant = `${deal.date} ${deal.kind} ${readingOf(deal)}`;
    const cents = deal[amount] ?? 0n;
    return [
      [bucket, `smallest ${variant}`, (kept) => cents < (kept[amount] ?? 0n)],
      [bucket, `largest ${variant}`, (kept) => cents > (kept[amount] ?? 0n)],
    ];
  });
}

function bandBuckets(deal: FactContent, months: readonly number[]): string[] {
  const years = [...new Set(months.map((month) => Math.floor(month / 12)))];
  return bandsOf(deal).flatMap(({ currency, rank }) =>
    years.flatMap((year) => nearBands.map((step) => `near ${currency} ${rank + step} ${year}`)),
  );
}

function dealSlots(deal: SourcedFact): Slot[] {
  const { date } = deal;
  const variant = `${deal.kind} ${deal.cents === null}`;
  return [
    [
      `on ${date}`,
      deal.type === 'round' ? `${variant} ${deal.currency} ${readingOf(deal)} ${deal.importId}` : variant,
    ],
    ...periodsAround(date).map((period): Slot => [`during ${period}`, variant]),
    ...amountsOf(deal).map((amount): Slot => [`${amount} ${monthOf(date)}`, date]),
    ...bandSlots(deal),
  ];
}

const announcementMonths = Math.ceil(announcementDays / 28);

function dealBuckets(deal: FactContent): string[] {
  const { date } = deal;
  const [month, january] = [monthOf(date), yearOf(date) * 12];
  const months =
    date.length === 4
      ? range(january - announcementMonths, january + 11)
      : [january, ...range(month - announcementMonths, month + announcementMonths)];
  return [
    ...[...periodsAround(date), date].map((period) => `on ${period}`),
    `during ${date}`,
    ...amountsOf(deal).flatMap((amount) => months.map((one) => `${amount} ${one}`)),
    ...bandBuckets(deal, months),
  ];
}

function officeSlots(office: FactContent): Slot[] {
  const [place, opened] = [placeOf(office), yearOf(office.date)];
  const later = office.until === null ? ['open'] : range(opened + 1, yearOf(office.until));
  return [[`${opened} ${place}`, office.date], ...later.map((year): Slot => [`${year} ${place}`, 'earlier'])];
}

function officeBuckets(office: FactContent, lastYear: number): string[] {
  const place = placeOf(office);
  const years = range(yearOf(office.date), office.until === null ? lastYear : yearOf(office.until));
  return ['open', yearOf(office.date), ...years.slice(1)].map((year) => `${year} ${place}`);
}

/** Of two offices in one slot, the one that stays open longer matches all that the other does. */
function isOpenLonger(a: FactContent, b: FactContent): boolean {
  if (a.type !== 'office') return false;
  if (b.until === null) return a.until === null && a.date < b.date;
  return a.until === null || a.until > b.until;
}

function slotsOf(fact: SourcedFact): Slot[] {
  if (isYearTotal(fact)) return [[`total ${fact.date}`, '']];
  if (measures[fact.type] === 'deal') return fact.separate ? [] : dealSlots(fact);
  return fact.type === 'office' ? officeSlots(fact) : [[fact.date, '']];
}

function bucketsOf(fact: FactContent, lastYear: number): string[] {
  if (isYearTotal(fact)) return [`total ${fact.date}`];
  if (measures[fact.type] === 'deal') return dealBuckets(fact);
  return fact.type === 'office' ? officeBuckets(fact, lastYear) : [fact.date];
}

interface Entry<Fact> {
  readonly fact: Fact;
  readonly order: number;
}

/** One company's facts. A search reads a few buckets, each bounded by the days of a year, and `isSameThing` decides. */
export class SameThingIndex<Fact extends SourcedFact> {
  readonly #buckets = new Map<string, Map<string, Entry<Fact>>>();
  #count = 0;
  #lastYear = 0;

  add(fact: Fact): void {
    const entry = { fact, order: this.#count++ };
    this.#lastYear = Math.max(this.#lastYear, yearOf(fact.date));
    for (const [name, variant, isPreferredTo] of slotsOf(fact)) {
      const key = `${fact.type} ${name}`;
      const bucket = this.#buckets.get(key) ?? new Map<string, Entry<Fact>>();
      this.#buckets.set(key, bucket);
      const kept = bucket.get(variant);
      if (!kept || isPreferredTo?.(kept.fact) || isOpenLonger(fact, kept.fact)) bucket.set(variant, entry);
    }
  }

  /** A fact that reports the same thing. If no two facts of the index are the same thing, it is the first one added. */
  find(fact: SourcedFact): Fact | undefined {
    if (this.#count === 0) return undefined;
    let first: Entry<Fact> | undefined;
    for (const name of bucketsOf(fact, this.#lastYear))
      for (const entry of this.#buckets.get(`${fact.type} ${name}`)?.values() ?? [])
        if ((!first || entry.order < first.order) && isSameThing(entry.fact, fact)) first = entry;
    return first?.fact;
  }
}
