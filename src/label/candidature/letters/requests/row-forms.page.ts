// What the team does with one request.

import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { redirect } from '#kit/http/answers.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { uninvitableAmong } from '#people/public.ts';
import { candidatureFor } from '../../../core/permissions.ts';
import { letterCrumbs } from '../access.page.ts';
import { remindLetter, revokeLetter } from '../invitation.actions.ts';
import { carryLetterLink } from '../link-cookie.page.ts';
import { letterRefusals, letterWords } from '../messages.ts';
import { readModel } from '../model/queries.ts';
import { lettersPath } from '../paths.rules.ts';
import { otherContacts } from '../recipient.queries.ts';
import { loadRequests, mailingOf, messageField, type Requests } from './forms.page.ts';
import { requestRefusals, requestWords } from './messages.ts';
import { visibleLetters } from './queries.ts';
import { isAwaited, type TeamLetter } from './rules.ts';

interface InvitationRow {
  readonly slug: string;
  readonly invitationId: string;
}

function invitationOf({ params: { slug = '', id = '' } }: Visit): InvitationRow {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  return { slug, invitationId: id };
}

/** Writes again, with a new link. */
export const reminder: DeclaredForm<InvitationRow> = fieldForm({
  load: invitationOf,
  form: ({ lang }, { slug, invitationId }) => ({
    path: `${lettersPath(slug)}/${invitationId}/rappel`,
    button: { label: letterWords.remind[lang], kind: 'quiet' },
  }),
  mails: toOne,
  act: async (visit, row, { once }) =>
    remindLetter(visit.ctx, visit.viewer, {
      ...row,
      once,
      ...(await mailingOf(visit, '')),
    }),
  refusals: letterRefusals,
  next: async ({ secret }, visit, { slug, invitationId }) => {
    const own = await candidatureFor(visit.ctx, visit.viewer, 'letter.manage', slug);
    const letter = (await visibleLetters(visit, own.id)).find((one) => one.invitationId === invitationId);
    const path = lettersPath(slug);
    // Whoever may not see the address does not get its personal link either.
    return redirect(visit, path, letter?.email ? carryLetterLink(visit, path, secret) : {});
  },
  back: (_, { slug }) => lettersPath(slug),
});

/** Withdraws an invitation, with its letter if there is one. */
export const revocation: DeclaredForm<InvitationRow> = fieldForm({
  load: invitationOf,
  form: ({ lang }, { slug, invitationId }) => ({
    path: `${lettersPath(slug)}/${invitationId}/revocation`,
    folded: letterWords.revoke[lang],
    intro: letterWords.revokeMeans[lang],
    button: { label: letterWords.revokeNow[lang], kind: 'danger' },
  }),
  act: async ({ ctx, viewer }, row) => {
    const done = await revokeLetter(ctx, viewer, row);
    // A second click changes nothing.
    return !done.ok && done.refusals.includes('ALREADY_REVOKED') ? ok(null) : done;
  },
  refusals: letterRefusals,
  back: (_, { slug }) => lettersPath(slug),
});

export function mayReaddress(request: TeamLetter): boolean {
  return isAwaited(request) || request.state === 'declined';
}

interface Readdressed {
  readonly candidature: Requests['candidature'];
  readonly request: TeamLetter;
  readonly contacts: readonly string[];
  readonly message: string | undefined;
}

/** Sends a request to a corrected address, or to somebody else. */
export const addressForm: ActScreens = fieldScreens({
  load: async (visit): Promise<Readdressed> => {
    const { candidature, letters } = await loadRequests(visit);
    const request = found(letters.find((one) => one.invitationId === visit.params['id']));
    const contacts = await otherContacts(visit.ctx, request.invitationId);
    const hidden = await uninvitableAmong(visit, contacts);
    const { message } = await readModel(visit.ctx, candidature);
    return { candidature, request, message, contacts: contacts.filter((one) => !hidden.includes(one)) };
  },
  fields: ({ lang }: Visit, { contacts }: Readdressed) => ({
    email: ask.email(letterWords.email, {
      hint:
        contacts.length > 0
          ? requestWords.otherContacts[lang](contacts.join(', '))
          : letterWords.emailPurpose,
      autocomplete: 'off',
    }),
    message: messageField,
  }),
  page: (visit, { candidature, request, contacts, message }) => {
    const w = inLang(requestWords, visit.lang);
    const successor = contacts.length === 1 ? contacts[0] : null;
    return {
      title: w.otherAddress,
      kicker: request.structureName,
      lead: w.otherAddressLead,
      crumbs: letterCrumbs(visit, candidature),
      values: { message, email: request.lacksRecipient ? successor : request.email },
      button: w.sendNow,
    };
  },
  mails: toOne,
  act: async (
    visit,
    { candidature: { slug }, request: { invitationId } },
    { values: { email, message }, key },
  ) =>
    remindLetter(visit.ctx, visit.viewer, {
      ...(await mailingOf(visit, message)),
      slug,
      invitationId,
      email,
      once: key,
    }),
  refusals: requestRefusals,
  faultFields: { NO_MAILINGS: 'email', CONTACT_LEFT: 'email', DECLINED: 'email' },
});
