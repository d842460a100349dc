import type { Said } from '#kit/base/i18n.ts';
import type { CandidatureEvent, CandidatureState } from '../../model/candidature-states.rules.ts';

/**
 * May a territory ask for its label again? Once it is confirmed, before or after it is put back in play (F1.17): the file takes time. Not
 * for a label of the past, whose territory is told by its sources.
 */
export function mayAskRenewal(label: {
  readonly state: CandidatureState;
  readonly standing: 'historical' | 'rehearsal' | 'real';
}): boolean {
  return label.standing !== 'historical' && ['confirmed', 'back_in_play'].includes(label.state);
}

/** Does a request ask for nothing any more? It was withdrawn, refused or closed, or the label was renewed since: each period has its file (F2.11). */
export function isSpent(
  request: { readonly state: CandidatureState; readonly at: Date },
  renewedAt: Date | null,
): boolean {
  return (
    ['abandoned', 'refused', 'closed'].includes(request.state) ||
    (renewedAt !== null && request.at <= renewedAt)
  );
}

/** The steps of a label that close the requests for its renewal (T27), and what their history then says. */
export const closingBases: Partial<Readonly<Record<CandidatureEvent, Said>>> = {
  renewed: { fr: 'Le label est renouvelé.', en: 'The label is renewed.' },
  not_renewed: { fr: 'Le label n’est pas renouvelé.', en: 'The label is not renewed.' },
  revoked: { fr: 'Le label est retiré.', en: 'The label is withdrawn.' },
};
