import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';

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

export function readLateFiling(
  form: Form,
  call: LateFilingCall,
  { viewer, today }: { readonly viewer: Viewer; readonly today: string },
): Result<LateFiling, Objection> {
  const read = new FormReader<'OWN_ORGANISATION' | 'NO_CLOSING_DATE' | 'NOT_AFTER_CLOSING' | 'DAY_PAST'>(
    form,
  );
  const organisationId = read.choice(
    'organisation',
    call.organisations.map((one) => one.id),
  );
  if (viewer.mandates.some((one) => one.organisationId === organisationId))
    read.object('organisation', 'OWN_ORGANISATION');
  if (form.text('act') === 'withdraw') return read.result({ organisationId, until: null, reason: '' });
  const until = read.day('until');
  if (call.lastDay === null) read.object(null, 'NO_CLOSING_DATE');
  else if (until <= call.lastDay) read.object('until', 'NOT_AFTER_CLOSING', { day: call.lastDay });
  if (until < today) read.object('until', 'DAY_PAST');
  return read.result({ organisationId, until, reason: read.text('reason', 2000) });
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
