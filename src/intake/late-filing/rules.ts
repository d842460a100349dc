import type { Said } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';

/** A call, as its module describes it to the late-filing page. */
export interface LateFilingCall {
  /** `label/call/<slug>` or `funding/call/<id>`. */
  readonly key: string;
  readonly title: Said;
  readonly path: string;
  /** Where the applicant goes to submit. */
  readonly applyPath: string;
  /** Null for a call without a closing date. */
  readonly lastDay: string | null;
  /** With a closing hour, the rest of the last day can be allowed too. */
  readonly closesAt?: string | null | undefined;
  readonly organisations: readonly { readonly id: string; readonly name: string }[];
  /** Who gets the mail in the organisation. */
  readonly roles: readonly Role[];
}

export interface LateFiling {
  readonly organisationId: string;
  /** The last day allowed; null withdraws the permission. */
  readonly until: string | null;
  readonly reason: string;
}

export function lateFilingMail({ until }: LateFiling): Said {
  return until === null
    ? {
        fr: 'Votre autorisation de déposer après la clôture de l’appel est retirée.',
        en: 'Your permission to submit after the closing date has been withdrawn.',
      }
    : {
        fr: 'Vous pouvez déposer votre dossier après la clôture de l’appel, jusqu’au {day} inclus.',
        en: 'You may submit your application after the closing date, up to and including {day}.',
      };
}
