// What the bar and the chart of payments draw.
import { type Cents, sumCents } from '#kit/base/money.ts';
import type { Totals } from '../model/accounts.rules.ts';
import { type Award, isImported } from '../model/application.rules.ts';
import { awardTotals, tranchesNow } from '../model/application-state.rules.ts';
import { isStandingPayment } from '../model/entry.rules.ts';

export const partNames = ['paid', 'due', 'promised'] as const;
export type PartName = (typeof partNames)[number];
export type Parts = Readonly<Record<PartName, Cents>>;

/** The ledger's totals contain each other. These do not, and with `available` they add up to what is authorised. */
export function partsOf({ committed, payable, paid }: Totals): Parts {
  return { paid, due: payable - paid, promised: committed - payable };
}

export function sumParts(parts: Parts): Cents {
  return parts.paid + parts.due + parts.promised;
}

export interface Period extends Parts {
  readonly year: number;
  /** From 1 to 4; null for a whole year. */
  readonly quarter: number | null;
  /** It also holds everything on that side of it. */
  readonly gathers: 'earlier' | 'later' | null;
}

export interface PaymentSchedule {
  readonly periods: readonly Period[];
  /** Promised, with no planned day. */
  readonly undated: Cents;
  /** Promised for a day that has passed, and counted in the current period. */
  readonly late: Cents;
}

interface Dated {
  readonly name: PartName;
  readonly day: string;
  readonly cents: Cents;
}

const limits = { quartersMin: 4, quarters: 12, years: 14, yearsAhead: 3 } as const;

/** A guarantee may never be called, and an imported award's deadlines are not known. */
export function hasPlannedDays(award: Award): boolean {
  return award.instrument !== 'guarantee' && !isImported(award);
}

function datedAmounts(award: Award, day: string): Dated[] {
  const planned = hasPlannedDays(award) ? tranchesNow(award) : [];
  return [
    ...award.entries
      .filter(isStandingPayment)
      .map((one): Dated => ({ name: 'paid', day: one.day, cents: one.cents })),
    { name: 'due', day, cents: partsOf(awardTotals(award)).due } as const,
    ...planned.map(
      ({ dueOn, balances }): Dated => ({
        name: 'promised',
        day: dueOn < day ? day : dueOn,
        cents: balances.committed,
      }),
    ),
  ].filter((one) => one.cents > 0n);
}

/** Quarters since year 0. */
function quarterOf(day: string): number {
  return Number(day.slice(0, 4)) * 4 + Math.floor((Number(day.slice(5, 7)) - 1) / 3);
}

/** By quarter, or by year beyond three years. `awards` are as of `day`, where what is due or late is counted. */
export function paymentSchedule(awards: readonly Award[], day: string): PaymentSchedule {
  const amounts = awards.flatMap((one) => datedAmounts(one, day));
  const sum = (own: readonly Dated[], name: PartName): Cents =>
    sumCents(own.filter((one) => one.name === name).map((one) => one.cents));
  const promised = sumCents(awards.map((one) => partsOf(awardTotals(one)).promised));
  const undated = promised - sum(amounts, 'promised');
  const overdue = awards
    .filter(hasPlannedDays)
    .flatMap((one) => tranchesNow(one))
    .filter((one) => one.dueOn < day);
  const late = sumCents(overdue.map((one) => one.balances.committed));
  if (amounts.length === 0) return { periods: [], undated, late };

  const quarters = [...new Set(amounts.map((one) => quarterOf(one.day)))];
  const perYear = Math.max(...quarters) - Math.min(...quarters) < limits.quarters ? 4 : 1;
  const rankOf = (quarter: number): number => Math.floor((quarter * perYear) / 4);
  const [first, last] = [rankOf(Math.min(...quarters)), rankOf(Math.max(...quarters))];
  const horizon = Math.max(first, rankOf(quarterOf(day))) + limits.yearsAhead;
  const end = perYear === 4 ? Math.max(last, first + limits.quartersMin - 1) : Math.min(last, horizon);
  const start = Math.max(first, end - limits.years + 1);
  const byRank = Map.groupBy(amounts, (one) => Math.min(end, Math.max(start, rankOf(quarterOf(one.day)))));
  const periods = Array.from({ length: end - start + 1 }, (_, index): Period => {
    const rank = start + index;
    const own = byRank.get(rank) ?? [];
    return {
      year: Math.floor(rank / perYear),
      quarter: perYear === 4 ? (rank % 4) + 1 : null,
      gathers: rank === start && first < start ? 'earlier' : rank === end && last > end ? 'later' : null,
      paid: sum(own, 'paid'),
      due: sum(own, 'due'),
      promised: sum(own, 'promised'),
    };
  });
  return { periods, undated, late };
}
