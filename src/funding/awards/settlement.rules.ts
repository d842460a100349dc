// What accepting a report, or correcting its accepted costs, does to the books.

import { type Cents, sumCents } from '#kit/base/money.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { costsOverCaps } from '../applications/costs.rules.ts';
import { isAdvance } from '../applications/forms.rules.ts';
import { storedActs } from '../ledger/acts.rules.ts';
import { type Totals, totalsOf } from '../model/accounts.rules.ts';
import type { Application, CostRejection, Report } from '../model/application.rules.ts';
import { awardTotals, type TrancheNow, tranchesNow } from '../model/application-state.rules.ts';
import { type Costs, costsOf, entriesOfReview } from '../model/costs.rules.ts';
import type { Entry, Posting } from '../model/entry.rules.ts';
import { isWithAccountant, type Order, resolving } from '../model/order.rules.ts';
import { dueAt, rateOf } from '../model/rate.rules.ts';

export type StepPosting = Omit<Posting, 'key' | 'envelopeId' | 'day'>;

/** What the manager decides. */
export interface Assessment {
  /** Empty: all that is claimed is accepted. */
  readonly rejections: readonly CostRejection[];
  /** For the claim of a tranche, to pay less than the costs allow. */
  readonly amount?: Cents | null;
}

export interface Settlement {
  readonly costs: Costs | null;
  /** It is a final report, which fixes the amount of the award. */
  readonly isFinal: boolean;
  /** With a final report, the award's final amount. Otherwise the most that this claim can make payable. */
  readonly due: Cents;
  readonly paid: Cents;
  /** With a final report, all that is left to pay. Otherwise what this claim makes payable. */
  readonly toPay: Cents;
  /** Ordered earlier, not recorded as paid, and not cancelled by this review. */
  readonly underWay: Cents;
  readonly released: Cents;
  readonly overpaid: Cents;
  /** The orders that it cancels. */
  readonly voided: readonly Order[];
  /** Without the new orders. */
  readonly postings: readonly StepPosting[];
  readonly toOrder: readonly { readonly tranche: TrancheNow; readonly cents: Cents }[];
  readonly obstacle: Objection<'PAYMENT_UNDER_WAY' | 'OVER_SPENT_SHARE' | 'COST_OVER_CAP'> | null;
}

const least = (one: Cents, other: Cents): Cents => (one < other ? one : other);
const positive = (cents: Cents): Cents => (cents > 0n ? cents : 0n);
const total = (rows: readonly { readonly cents: Cents }[]): Cents => sumCents(rows.map((one) => one.cents));

/** A tranche, with what earlier versions of this review did to it. */
interface Part {
  readonly tranche: TrancheNow;
  readonly totals: Totals;
  readonly validated: Cents;
  readonly releases: readonly Entry[];
  /** What is to be payable in all, paid amounts included. */
  target: Cents;
}

function partsOf(application: Application, report: Report): Part[] {
  const own = entriesOfReview(application, report);
  return tranchesNow(application).map((tranche) => {
    const its = own.filter((one) => one.trancheId === tranche.id);
    const totals = totalsOf(tranche.balances);
    const validated = total(its.filter((one) => one.kind === 'validation'));
    const releases = its.filter((one) => one.kind === 'decommitment');
    return { tranche, totals, validated, releases, target: totals.payable };
  });
}

function ceilingOf({ totals, releases }: Part): Cents {
  return totals.committed + total(releases);
}

/** Without what this review made payable, which a correction changes first. */
function payableBefore({ totals, validated }: Part): Cents {
  return totals.payable - validated;
}

type Figures = Pick<Settlement, 'due' | 'toPay' | 'released' | 'overpaid'>;

/** Spreads what is due over what is paid, then ordered, then payable, then committed, so that as little as possible is undone. */
function settleAward(application: Application, parts: readonly Part[], onCosts: Cents | null): Figures {
  const ceiling = sumCents(parts.map(ceilingOf));
  const due = least(ceiling, onCosts ?? ceiling);
  const { paid, outstanding } = awardTotals(application);
  const toPay = positive(due - paid);
  const levels = [
    (one: Part): Cents => least(one.totals.paid + one.tranche.balances.ordered, payableBefore(one)),
    payableBefore,
    ceilingOf,
  ];
  let rest = toPay;
  for (const part of parts) part.target = part.totals.paid;
  for (const level of levels)
    for (const part of parts) {
      const added = least(rest, positive(level(part) - part.target));
      part.target += added;
      rest -= added;
    }
  return { due, toPay, released: ceiling - paid - toPay, overpaid: positive(outstanding - due) };
}

/** `room` is what the accepted costs still allow; null where they set no limit. The rest of the tranche stays committed. */
function settleClaim(part: Part | undefined, room: Cents | null, amount: Cents | null): Figures {
  if (!part) return { due: 0n, toPay: 0n, released: 0n, overpaid: 0n };
  const before = payableBefore(part);
  const left = part.totals.committed - before;
  const due = least(left, room ?? left);
  part.target = before + (amount ?? due);
  return { due, toPay: amount ?? due, released: 0n, overpaid: 0n };
}

function reversalOf({ id, kind, trancheId, cents }: Entry): StepPosting {
  return { kind, trancheId, cents, reverses: id, act: storedActs.adjusted };
}

/** An entry is only reversed whole, so a reduction reverses the last validations and validates the part that stays. */
function validations({ entries }: Application, { tranche, totals, target }: Part): StepPosting[] {
  const postings: StepPosting[] = [];
  let cents = target - totals.payable;
  for (const one of entries.toReversed()) {
    const stands =
      one.kind === 'validation' && one.trancheId === tranche.id && !one.reverses && !one.reversedBy;
    if (!stands || cents >= 0n) continue;
    postings.push(reversalOf(one));
    cents += one.cents;
  }
  if (cents > 0n) postings.push({ kind: 'validation', trancheId: tranche.id, cents, act: tranche.condition });
  return postings;
}

/** The reversals that must come before the tranche's validations, and the release that comes after them. */
function releases(part: Part): [StepPosting[], StepPosting[]] {
  const wanted = ceilingOf(part) - part.target;
  const undone = wanted < total(part.releases) ? part.releases : [];
  const cents = wanted - total(part.releases) + total(undone);
  const release = {
    kind: 'decommitment',
    trancheId: part.tranche.id,
    cents,
    act: storedActs.released,
  } as const;
  return [undone.map(reversalOf), cents > 0n ? [release] : []];
}

/** The open orders that no longer match what is due. */
function outdatedOrders({ tranche, totals, target, validated }: Part, orders: readonly Order[]): Order[] {
  const isOutdated =
    totals.payable - target > tranche.balances.payable || (validated > 0n && target !== totals.payable);
  return isOutdated ? orders.filter((one) => one.trancheId === tranche.id && !one.settlement) : [];
}

/** `report` waits for its review, or is accepted and being corrected. `orders` are those of the award. */
export function settle(
  application: Application,
  report: Report,
  { rejections, amount = null }: Assessment,
  orders: readonly Order[],
): Settlement {
  const costs = costsOf(report, rejections);
  const parts = partsOf(application, report);
  const rate = rateOf(application);
  const onCosts = rate === null || costs === null ? null : dueAt(rate, costs.accepted);
  // A guarantee may still be called after its final report.
  const isFinal = report.kind === 'final' && application.instrument !== 'guarantee';
  const claimed = parts.find((one) => one.tranche.id === report.trancheId);
  const room =
    !claimed || rate === null || isAdvance(application, claimed.tranche.rank)
      ? null
      : positive((onCosts ?? 0n) - awardTotals(application).payable + claimed.validated);
  const figures = isFinal ? settleAward(application, parts, onCosts) : settleClaim(claimed, room, amount);
  const voided = parts.flatMap((one) => outdatedOrders(one, orders));
  const voidedOf = ({ tranche }: Part): Order[] => voided.filter((one) => one.trancheId === tranche.id);
  const postings = parts.flatMap((part): StepPosting[] => {
    const [restored, released] = isFinal ? releases(part) : [[], []];
    const voids = voidedOf(part).map(
      (one): StepPosting => ({ ...resolving(one), kind: 'void', act: storedActs.adjusted }),
    );
    return [...voids, ...restored, ...validations(application, part), ...released];
  });
  const toOrder = parts
    .filter((one) => (isFinal && one.target !== one.totals.payable) || voidedOf(one).length > 0)
    .map((one) => ({
      tranche: one.tranche,
      cents: one.target - one.totals.paid - one.tranche.balances.ordered + total(voidedOf(one)),
    }))
    .filter((one) => one.cents > 0n);
  const corrected = orders.filter((one) =>
    parts.some(({ tranche, validated }) => validated > 0n && tranche.id === one.trancheId),
  );
  const gone = [...voided, ...corrected].find((one) => one.state === 'sent' || isWithAccountant(one));
  let obstacle: Settlement['obstacle'] = null;
  if (room !== null && amount !== null && amount > room)
    obstacle = {
      field: 'amount',
      code: 'OVER_SPENT_SHARE',
      amount,
      limit: room,
      share: rate?.share ?? 10_000,
    };
  obstacle = costsOverCaps(application, report, costs)[0] ?? obstacle;
  if (gone) obstacle = { field: null, code: 'PAYMENT_UNDER_WAY', amount: gone.cents };
  const { paid } = awardTotals(application);
  const underWay = sumCents(parts.map((one) => one.tranche.balances.ordered)) - total(voided);
  return { ...figures, costs, isFinal, paid, underWay, voided, postings, toOrder, obstacle };
}

/** A form sends it back, so that nothing is saved with another outcome than the one shown. */
export function outcomeKey({ isFinal, due, toPay, released, overpaid }: Settlement): string {
  return isFinal ? [due, toPay, released, overpaid].join('/') : '';
}

/** The fields `rejected-<n>` and `why-<n>` of each line, and `amount` for the claim of a tranche. */
export function readAssessment(
  read: Omit<FormReader<'OVER_CLAIMED' | 'REJECTED_REQUIRED'>, 'result'>,
  report: Report,
): Assessment {
  const rejections = (costsOf(report)?.lines ?? []).flatMap(({ claimed }, index) => {
    const [line, field] = [index + 1, `rejected-${index + 1}`];
    const amount = read.optional('amountOrZero', field);
    if (amount === null && read.has(`why-${line}`)) read.object(field, 'REJECTED_REQUIRED');
    if (!amount) return [];
    if (amount > claimed) read.object(field, 'OVER_CLAIMED', { amount, limit: claimed });
    return { line, cents: Number(least(amount, claimed)), reason: read.text(`why-${line}`, 1000) };
  });
  return { rejections, amount: report.trancheId ? read.optional('amountOrZero', 'amount') : null };
}
