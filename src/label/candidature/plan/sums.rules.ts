// Every total, share and gap of a plan. Cash and contributions in kind are never added, and an unknown amount is not zero.
import { exactValue, type Value } from '#kit/blocks/value.ts';
import { type FundingLine, isSecured, type Plan, type PlanAmount } from '../../model/plan.rules.ts';

export interface Balance {
  readonly costs: Value;
  /** In cash. */
  readonly funding: Value;
  /** What is still to find. Below zero, it is a surplus. */
  readonly gap: Value;
}

export interface PlanSums extends Balance {
  readonly years: readonly (Balance & { readonly year: number })[];
  /** The cash that is promised, voted or paid. */
  readonly secured: Value;
  readonly council: Value;
  readonly inKind: Value;
  /** Shares are of the costs. Each ratio is null unless the costs and all the cash are known. */
  readonly securedShare: number | null;
  readonly councilShare: number | null;
  /** Null too while a funder's kind is not given. */
  readonly privateShare: number | null;
  /** What the other funders bring for one euro of the council. */
  readonly othersPerEuro: number | null;
  /** Until then, `othersPerEuro` is said in the conditional. */
  readonly areOthersSecured: boolean;
}

function sum(cents: readonly number[]): number {
  return cents.reduce((total, one) => total + one, 0);
}

/** The part of an amount that belongs to no year. */
export function centsWithoutYear({ totalCents, byYear }: PlanAmount): number | null {
  return totalCents === null ? null : totalCents - sum(Object.values(byYear));
}

export function centsValue(cents: number, isWhole: boolean): Value {
  if (isWhole) return exactValue(cents, 'cents');
  return cents === 0 ? exactValue(null, 'cents') : { precision: 'atLeast', amount: cents, unit: 'cents' };
}

export function totalOf(amounts: readonly PlanAmount[]): Value {
  const cents = amounts.map(({ totalCents, byYear }) => totalCents ?? sum(Object.values(byYear)));
  const isWhole = amounts.every(({ totalCents }) => totalCents !== null);
  return centsValue(sum(cents), isWhole);
}

/** An amount that is unknown, or that has no year, may fall in any year. */
export function yearTotalOf(amounts: readonly PlanAmount[], year: number): Value {
  const isWhole = amounts.every((amount) => centsWithoutYear(amount) === 0);
  return centsValue(sum(amounts.map(({ byYear }) => byYear[year] ?? 0)), isWhole);
}

function balanceOf(costs: Value, funding: Value): Balance {
  const amount = (costs.amount ?? 0) - (funding.amount ?? 0);
  const hasAllCosts = costs.precision === 'exact';
  const hasAllFunding = funding.precision === 'exact';
  if (hasAllCosts && hasAllFunding) return { costs, funding, gap: exactValue(amount, 'cents') };
  if (hasAllCosts) return { costs, funding, gap: { precision: 'atMost', amount, unit: 'cents' } };
  if (hasAllFunding && amount > 0)
    return { costs, funding, gap: { precision: 'atLeast', amount, unit: 'cents' } };
  return { costs, funding, gap: exactValue(null, 'cents') };
}

/** Null unless both are exact. */
export function ratioOf(part: Value, whole: Value): number | null {
  if (part.precision !== 'exact' || whole.precision !== 'exact' || whole.amount === 0) return null;
  return part.amount / whole.amount;
}

export function planSums({ years, actions, funding }: Pick<Plan, 'years' | 'actions' | 'funding'>): PlanSums {
  const total = (lines: readonly FundingLine[]): Value => totalOf(lines.map((line) => line.amount));
  const cash = funding.filter((line) => line.kind === 'cash');
  const amounts = cash.map((line) => line.amount);
  // A plan without an action has no known cost.
  const costs =
    actions.length > 0 ? actions.map((action) => action.cost) : [{ totalCents: null, byYear: {} }];
  const whole = balanceOf(totalOf(costs), totalOf(amounts));
  const isKnown = whole.gap.precision === 'exact';
  const share = (part: Value): number | null => (isKnown ? ratioOf(part, whole.costs) : null);
  const secured = total(cash.filter(isSecured));
  const council = total(cash.filter((line) => line.funderKind === 'council'));
  const others = cash.filter((line) => line.funderKind !== 'council');
  const hasAllKinds = cash.every((line) => line.funderKind !== null);
  return {
    ...whole,
    years: years.map((year) => ({
      year,
      ...balanceOf(yearTotalOf(costs, year), yearTotalOf(amounts, year)),
    })),
    secured,
    council,
    inKind: total(funding.filter((line) => line.kind === 'in_kind')),
    securedShare: share(secured),
    councilShare: share(council),
    privateShare: hasAllKinds ? share(total(cash.filter((line) => line.funderKind === 'private'))) : null,
    othersPerEuro: ratioOf(total(others), council),
    areOthersSecured: others.every(isSecured),
  };
}
