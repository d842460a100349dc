// Are two entries one pledge? Letters, notes and imported dossiers all ask here.
import { wordingKey } from '#evidence/public.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { CommitmentDraft } from './commitment-form.rules.ts';

/** One organisation and the same words make one pledge. The same amount in other words is for a person to decide. */
export function comparePledges(a: CommitmentDraft, b: CommitmentDraft): 'same' | 'ask' | 'different' {
  if (a.owner !== b.owner && !isSameOrganisation(a.owner, b.owner)) return 'different';
  if (wordingKey(a.wording.fr) === wordingKey(b.wording.fr)) return 'same';
  return a.kind === b.kind && a.amountCents !== null && a.amountCents === b.amountCents ? 'ask' : 'different';
}
