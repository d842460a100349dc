// An award's next payment, and what releases it.
import type { Award } from '../model/application.rules.ts';
import { needsClaim, type TrancheNow, tranchesNow } from '../model/application-state.rules.ts';

export function isDue({ state }: TrancheNow): boolean {
  return state === 'payable' || state === 'ordered';
}

export function nextPayment(award: Award): TrancheNow | undefined {
  const tranches = tranchesNow(award);
  return tranches.find(isDue) ?? tranches.find(({ balances }) => balances.committed > 0n);
}

type Release =
  'acceptance' | 'signature' | 'report' | 'final' | 'guarantee' | 'reported' | 'payable' | 'ordered';

export function releaseOf(award: Award, tranche: TrancheNow): Release {
  const { state, basis } = tranche;
  if (state === 'payable' || state === 'ordered' || state === 'reported') return state;
  if (award.agreedOn === null) return 'acceptance';
  if (award.instrument === 'guarantee') return 'guarantee';
  return basis && !needsClaim(award, tranche) ? basis : 'report';
}

export function isReleasedByReport(award: Award): boolean {
  const next = nextPayment(award);
  return next !== undefined && ['report', 'final'].includes(releaseOf(award, next));
}
