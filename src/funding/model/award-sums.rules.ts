// What several awards add up to. All of it is public.
import { memoize } from '#kit/base/memoize.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { totalsOf } from './accounts.rules.ts';
import type { Award } from './application.rules.ts';
import { awardTotals, lastResult } from './application-state.rules.ts';
import { legalUnitOf } from './beneficiary.rules.ts';
import { balancesAfter, type Entry } from './entry.rules.ts';
import { type MeasureName, measureNames, measuresAsked } from './results.rules.ts';
import { repeatedStartups } from './startups.rules.ts';

export interface Amounts {
  readonly committed: Cents;
  readonly paid: Cents;
  /** Paid back, whether or not a recovery asked for it: the ledger does not say. */
  readonly recovered: Cents;
  readonly net: Cents;
}

interface Coverage {
  /** How many awards give the figure, and how many could. */
  readonly known: number;
  readonly of: number;
}

export interface AwardSums extends Amounts {
  /** Without those that were declined or cancelled. */
  readonly count: number;
  readonly beneficiaries: number;
  /** What the co-investors named in the terms bring. */
  readonly privateMoney: Coverage & { readonly cents: Cents | null };
  /** From each award's last accepted report that gives the measure. What is absent is not known. */
  readonly results: Partial<Record<MeasureName, Coverage & { readonly value: number }>>;
}

function amountsOf(entries: readonly Entry[]): Amounts {
  const balances = balancesAfter(entries);
  const { committed, paid } = totalsOf(balances);
  return { committed, paid, recovered: balances.repaid, net: paid - balances.repaid };
}

const keptAmounts = memoize(amountsOf);

/** Of all their entries. */
export function sumAmounts(awards: readonly Award[]): Amounts {
  const amounts = awards.map((one) => keptAmounts(one.entries));
  const total = (key: keyof Amounts): Cents => sumCents(amounts.map((one) => one[key]));
  return {
    committed: total('committed'),
    paid: total('paid'),
    recovered: total('recovered'),
    net: total('net'),
  };
}

/** The entries of each year, oldest first. A year's amount is negative when it undoes more than it adds. */
export function amountsByYear({ entries }: Pick<Award, 'entries'>): (Amounts & { readonly year: number })[] {
  return [...Map.groupBy(entries, (one) => Number(one.day.slice(0, 4)))]
    .map(([year, own]) => ({ year, ...amountsOf(own) }))
    .sort((a, b) => a.year - b.year);
}

function resultsOf(awards: readonly Award[]): AwardSums['results'] {
  const sums: AwardSums['results'] = {};
  for (const name of measureNames) {
    const values = awards.flatMap((one) => lastResult(one, name)?.value ?? []);
    if (values.length === 0) continue;
    const awaited = awards.filter((one) => !lastResult(one, name) && measuresAsked(one.call).includes(name));
    const repeated = name === 'startups' ? repeatedStartups(awards) : 0;
    const value = Math.max(values.reduce((sum, one) => sum + one, 0) - repeated, 0);
    sums[name] = { value, known: values.length, of: values.length + awaited.length };
  }
  return sums;
}

/** `awards` are of one set of books. With `year`, the amounts are those of that year's entries. */
export function sumAwards(awards: readonly Award[], year?: number): AwardSums {
  const entries = awards.flatMap((one) => one.entries);
  const kept = awards.filter((one) => awardTotals(one).committed > 0n);
  const invested = kept
    .map((one) => one.proposal.partners.flatMap((partner) => partner.cents ?? []))
    .filter((amounts) => amounts.length > 0);
  return {
    ...(year === undefined
      ? sumAmounts(awards)
      : amountsOf(entries.filter((one) => one.day.startsWith(`${year}-`)))),
    count: kept.length,
    beneficiaries: new Set(kept.map(legalUnitOf)).size,
    privateMoney: {
      cents: invested.length > 0 ? sumCents(invested.flat()) : null,
      known: invested.length,
      of: kept.length,
    },
    results: resultsOf(kept),
  };
}

export function fundsAccelerator(award: Award): boolean {
  return award.call.purpose === 'accelerator';
}
