import { haveSameOwner, isSamePledge } from '#evidence/public.ts';
import type { CommitmentDraft } from './commitment-form.rules.ts';

/** One organisation's same amount in other words is for a person to decide. */
export function comparePledges(a: CommitmentDraft, b: CommitmentDraft): 'same' | 'ask' | 'different' {
  if (isSamePledge(a, b)) return 'same';
  const hasSameAmount = a.kind === b.kind && a.amountCents !== null && a.amountCents === b.amountCents;
  return hasSameAmount && haveSameOwner(a, b) ? 'ask' : 'different';
}
