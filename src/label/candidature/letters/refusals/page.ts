import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { linkPath, openLink } from '../access.page.ts';
import type { OpenLetterLink } from '../link.queries.ts';
import { lettersPath } from '../paths.rules.ts';
import { loadRequests, type Requests, requestsField } from '../requests/forms.page.ts';
import { requestRefusals } from '../requests/messages.ts';
import { isAwaited, type TeamLetter } from '../requests/rules.ts';
import { declineByLink, recordRefusals } from './actions.ts';
import { refusalFaults, refusalWords as w } from './messages.ts';

export const ownRefusal: DeclaredForm<OpenLetterLink> = fieldForm({
  load: openLink,
  fields: { declines: ask.hidden() },
  form: (visit, { invitation: { isDeclined } }) => ({
    path: `${linkPath(visit)}/refus`,
    intro: w.means[visit.lang],
    hidden: { declines: isDeclined ? 'no' : 'yes' },
    button: { label: (isDeclined ? w.takeBack : w.decline)[visit.lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { invitation }, { values }) => declineByLink(ctx, invitation, values.declines === 'yes'),
  refusals: refusalFaults,
  back: linkPath,
});

function isRecordedByTeam({ state, declinedBy }: TeamLetter): boolean {
  return state === 'declined' && declinedBy === 'team';
}

export function mayRecordRefusal(request: TeamLetter): boolean {
  return isAwaited(request) || isRecordedByTeam(request);
}

export const teamRefusals: DeclaredForm<Requests> = fieldForm({
  load: loadRequests,
  fields: (_: Visit, { letters }: Requests) => ({
    declined: requestsField(letters)
      .askedAs(requestsField(letters.filter(mayRecordRefusal), w.who, w.whoHint))
      .or<readonly TeamLetter[]>([]),
  }),
  form: ({ lang }, { candidature, letters }) => ({
    path: `${lettersPath(candidature.slug)}/refus`,
    folded: w.record[lang],
    saved: { declined: letters.filter(isRecordedByTeam) },
    button: { label: w.save[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { candidature, letters }, { values }) => {
    const changed = letters.filter(
      (one) => mayRecordRefusal(one) && values.declined.includes(one) !== isRecordedByTeam(one),
    );
    return recordRefusals(
      ctx,
      candidature.id,
      new Map(changed.map((one) => [one.invitationId, !isRecordedByTeam(one)])),
    );
  },
  refusals: requestRefusals,
  back: (_, { candidature }) => lettersPath(candidature.slug),
});
