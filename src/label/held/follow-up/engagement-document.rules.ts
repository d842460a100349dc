import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { transition } from '../../model/candidature-steps.rules.ts';

/** As much of a commitment as decides whether it can be published. */
export interface PublishableCommitment {
  readonly id: string;
  readonly wording: { readonly fr: string };
  readonly owner: string;
  readonly publishedAt: Date | null;
}

export type PublicationRefusal =
  /** There is no label, or it has been ended. */
  | { readonly code: 'NOT_FROM_THIS_STATE' }
  | { readonly code: 'NO_COMMITMENT' }
  /** Everything is public already. */
  | { readonly code: 'NOTHING_NEW' }
  /** Nobody answers for it: a promise has somebody who promises. */
  | { readonly code: 'NO_OWNER'; readonly commitment: string; readonly wording: string };

/**
 * What keeps a « document d'engagement » from being published (T17, F1.14), everything at once. What is added later is published by the
 * same act, once more.
 */
export function publicationRefusals(
  state: CandidatureState,
  commitments: readonly PublishableCommitment[],
): readonly PublicationRefusal[] {
  const refusals: PublicationRefusal[] = [];
  if (!transition(state, 'commitments_published', 'carrier').ok)
    refusals.push({ code: 'NOT_FROM_THIS_STATE' });
  const waiting = commitments.filter((one) => one.publishedAt === null);
  if (commitments.length === 0) refusals.push({ code: 'NO_COMMITMENT' });
  else if (waiting.length === 0) refusals.push({ code: 'NOTHING_NEW' });
  for (const one of waiting)
    if (one.owner.trim() === '')
      refusals.push({ code: 'NO_OWNER', commitment: one.id, wording: one.wording.fr });
  return refusals;
}
