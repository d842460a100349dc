import { memoize } from '#kit/base/memoize.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { type Totals, totalsOf } from './accounts.rules.ts';
import { termsAsOf } from './amendment.rules.ts';
import type { Award } from './application.rules.ts';
import { awardTotals, tranchesNow } from './application-state.rules.ts';
import { balancesAfter, isStandingPayment, signedCents } from './entry.rules.ts';
import type { Envelope, Standing } from './envelope.rules.ts';

/** One set of books at the end of a day. */
export interface Position {
  readonly day: string;
  readonly standing: Standing;
  readonly hasOtherBooks: boolean;
  readonly totals: Totals;
  readonly envelopes: readonly EnvelopePosition[];
  readonly awards: readonly Award[];
}

export interface EnvelopePosition extends Envelope {
  readonly totals: Totals;
  readonly awards: readonly Award[];
}

/** The award without what came after that day, so that every rule reads the past as it reads the present. */
export const awardAsOf = memoize((award: Award, day: string): Award => {
  const happened = (one: { readonly day: string }) => one.day <= day;
  const entries = award.entries.filter(happened);
  const reversed = new Set(entries.map((one) => one.reverses));
  return {
    ...termsAsOf(award, day),
    agreedOn: award.agreedOn !== null && award.agreedOn <= day ? award.agreedOn : null,
    entries: entries.map((one) => (reversed.has(one.id) ? one : { ...one, reversedBy: null })),
    reports: award.reports
      .filter(happened)
      .map((one) => ((one.reopenedOn ?? '') > day ? { ...one, kind: 'final' as const } : one))
      .map((one) => ({ ...one, costReviews: one.costReviews.filter(happened) }))
      .map((one) => (one.review && happened(one.review) ? one : { ...one, review: null })),
    valuations: award.valuations.filter(happened),
  };
});

/** Those that had been made by that day, as they stood. */
export function awardsAsOf(awards: readonly Award[], day: string): Award[] {
  return awards.map((one) => awardAsOf(one, day)).filter((one) => one.entries.length > 0);
}

/** Adds the amounts of several awards, name by name; `none` is their sum when there is no award. */
function sumOf<Name extends string>(
  none: Record<Name, Cents>,
  parts: readonly Record<Name, Cents>[],
): Record<Name, Cents> {
  const [first = none] = parts;
  if (parts.length < 2) return first;
  const sum = { ...none };
  for (const name of Object.keys(none) as Name[]) {
    let cents = 0n;
    for (const part of parts) cents += part[name];
    sum[name] = cents;
  }
  return sum;
}

const noTotals = totalsOf(balancesAfter([]));

export function totalsOfAwards(awards: readonly Award[]): Totals {
  return sumOf(
    noTotals,
    awards.map((one) => awardTotals(one)),
  );
}

const calendarOf = memoize((award: Award, day: string) => {
  const fallen = tranchesNow(award)
    .filter((one) => one.dueOn <= day)
    .map((one) => totalsOf(one.balances));
  const [firstPaid = null] = award.entries
    .filter(isStandingPayment)
    .map((one) => one.day)
    .sort();
  return {
    firstPaid,
    due: sumCents(fallen.map((one) => (award.instrument === 'guarantee' ? one.payable : one.committed))),
    paid: sumCents(fallen.map((one) => one.paid)),
  };
});

/** What became of the announcement and of the calendars (FND-22). A payment that was reversed is no first payment. */
export function promiseKept({ promised, awards }: EnvelopePosition, day: string) {
  const fallen = awards.map((one) => calendarOf(one, day));
  let firstPaid: string | null = null;
  for (const { firstPaid: own } of fallen)
    if (own !== null && (firstPaid === null || own < firstPaid)) firstPaid = own;
  return {
    firstPaid,
    daysLate: promised.day === null ? null : Math.max(0, daysBetween(promised.day, firstPaid ?? day)),
    due: sumCents(fallen.map((one) => one.due)),
    duePaid: sumCents(fallen.map((one) => one.paid)),
  };
}

const holdingAfter = memoize((entries: Award['entries']) => {
  const balances = balancesAfter(entries);
  const proceeds = sumCents(entries.filter((one) => one.kind === 'proceeds').map(signedCents));
  const interest = sumCents(entries.filter((one) => one.kind === 'interest').map(signedCents));
  return {
    ...totalsOf(balances),
    proceeds,
    interest,
    writtenOff: balances.written_off,
    gain: proceeds - balances.disposed,
  };
});

/** The totals of investments, with what was lost and what sales fetched above their cost. */
export function holdingTotals(awards: readonly Award[]) {
  return sumOf(
    holdingAfter([]),
    awards.map((one) => holdingAfter(one.entries)),
  );
}
