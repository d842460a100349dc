// An award's next payment, and what releases it.
import { needsNewAccount } from '../model/amendment.rules.ts';
import type { Award } from '../model/application.rules.ts';
import { needsClaim, type TrancheNow, tranchesNow } from '../model/application-state.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { blocksPayment, copyState } from '../model/signed-copy.rules.ts';

export function isDue({ state }: TrancheNow): boolean {
  return state === 'payable' || state === 'ordered';
}

export function nextPayment(award: Award): TrancheNow | undefined {
  const tranches = tranchesNow(award);
  return tranches.find(isDue) ?? tranches.find(({ balances }) => balances.committed > 0n);
}

type Release =
  | 'acceptance'
  | 'signature'
  | 'newCopy'
  | 'newAccount'
  | 'report'
  | 'final'
  | 'guarantee'
  | 'reported'
  | 'payable'
  | Exclude<Order['state'], 'paid' | 'voided'>;

/** `orders` are those of the award. */
export function releaseOf(award: Award, tranche: TrancheNow, orders: readonly Order[] = []): Release {
  const { id, state, basis } = tranche;
  const order = orders.find((one) => one.trancheId === id && !one.settlement);
  if (order && order.state !== 'paid' && order.state !== 'voided') return order.state;
  if (state === 'ordered') return 'prepared';
  if (state === 'reported') return state;
  const copyStep = copyState(award.signedCopies) === 'waiting' ? 'signature' : 'newCopy';
  if (state === 'payable' && needsNewAccount(award)) return 'newAccount';
  if (state === 'payable') return blocksPayment(award.signedCopies) ? copyStep : state;
  if (award.agreedOn === null) return 'acceptance';
  if (award.instrument === 'guarantee') return 'guarantee';
  if (!basis || needsClaim(award, tranche)) return 'report';
  return basis === 'signature' ? copyStep : basis;
}

export function isReleasedByReport(award: Award): boolean {
  const next = nextPayment(award);
  return next !== undefined && ['report', 'final'].includes(releaseOf(award, next));
}
