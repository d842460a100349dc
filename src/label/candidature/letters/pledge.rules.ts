// What a letter of support pledges is one of the dossier's commitments.
import { nameBasedId } from '#kit/base/ids.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';
import type { LetterContent } from './letter.rules.ts';

/** The id of that commitment, which is the same for every version of the letter. */
export function pledgeId(letter: Pick<LetterContent, 'candidatureId' | 'invitationId' | 'origin'>): string {
  return nameBasedId(`pledge/${letter.candidatureId}/${(letter.origin ?? letter).invitationId}`);
}

export function pledgeOf(letter: Pick<LetterContent, 'promise' | 'structureName'>): CommitmentDraft | null {
  if (!letter.promise) return null;
  const { kind, wording, amountCents, due } = letter.promise;
  return {
    wording: { fr: wording, en: null },
    owner: letter.structureName,
    kind,
    amountCents: kind === 'result' ? null : amountCents,
    due,
  };
}
