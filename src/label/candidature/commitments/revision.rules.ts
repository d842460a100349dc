import { isDeepStrictEqual } from 'node:util';
import type { Commitment } from '#evidence/public.ts';
import type { CommitmentDraft } from './commitment-form.rules.ts';

/** A commitment as it stands today. */
export function draftOf({
  wording,
  owner,
  kind,
  now,
  target,
  importedAsProposed,
}: Commitment): CommitmentDraft {
  return {
    wording,
    owner,
    kind,
    amountCents: now.amountCents,
    due: now.due,
    target: target ?? null,
    ...(importedAsProposed && { importedAsProposed }),
  };
}

/** A revision that says nothing of the target keeps it. */
export function isUnchangedBy(stored: CommitmentDraft, revised: CommitmentDraft): boolean {
  return isDeepStrictEqual(stored, { ...stored, ...revised });
}
