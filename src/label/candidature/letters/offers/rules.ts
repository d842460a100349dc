import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { LinkKind } from '#kit/context/link-kind.ts';
import type { LetterDraft } from '../letter-form.rules.ts';

export const offerLinkKind = {
  name: 'letterOffer',
  table: 'label.letter_offer',
  revoke: 'delete',
  address: { column: 'email' },
} as const satisfies LinkKind;

export const offerLimits = {
  /** In 24 hours. The route also limits each client. */
  perMailbox: 3,
  perCandidature: 1000,
  pdfBytes: 5_000_000,
  /** For all the PDFs of a candidature that its team has not accepted. */
  heldBytes: 200_000_000,
  unconfirmedDays: 7,
  keptDays: 180,
} as const;

/** An offer has no pledge: its signatory can add one once it is accepted. */
export interface OfferContent extends LetterDraft {
  readonly isListed: boolean;
  readonly lang: Lang;
}

export interface Offer {
  readonly id: string;
  readonly candidatureId: string;
  readonly state: 'unconfirmed' | 'waiting' | 'accepted' | 'declined';
  readonly email: string;
  readonly content: OfferContent;
  readonly at: Date;
  /** Null on a site without mail. */
  readonly confirmedAt: Date | null;
}

/** Changes with its content, so that the team accepts only what it read. */
export function offerKey({ id, content }: Offer): string {
  return `${id}.${sha256(JSON.stringify(content)).slice(0, 16)}`;
}

export function isUndecided({ state }: Offer): boolean {
  return state === 'unconfirmed' || state === 'waiting';
}

/** A person's support in their own name. Nobody reviews it, and nobody else sees who gave it. */
export interface PersonalSupport extends Pick<Offer, 'id' | 'candidatureId' | 'email'> {
  readonly organisationId: string;
  readonly state: 'unconfirmed' | 'counted';
  readonly content: {
    readonly signatoryName: string;
    readonly lang: Lang;
    /** The words of the news box, if it was ticked. */
    readonly news: string | null;
  };
}
