import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Mailed } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { linkPath } from '../access.page.ts';
import { findLetterLink, type RenewableLink } from '../link.queries.ts';
import { lettersPath } from '../paths.rules.ts';
import { loadRequests, type Requests, requestsField } from '../requests/forms.page.ts';
import { requestRefusals } from '../requests/messages.ts';
import { copyAddress, type TeamLetter } from '../requests/rules.ts';
import { renewLink, sendCopies } from './actions.ts';
import { copyRefusals, copyWords as w } from './messages.ts';

/** The site's address, if the signatory is to get a copy. */
export function copyUrl({ site }: Visit, isAsked = true): string | undefined {
  return isAsked && site.mail !== 'none' ? site.publicUrl : undefined;
}

export function toLinkHolder({ site }: Visit): Mailed | null {
  return site.mail === 'none' ? null : { to: w.sameAddress };
}

export const linkRenewal: DeclaredForm<RenewableLink> = fieldForm({
  load: async ({ ctx, params }: Visit): Promise<RenewableLink> => {
    const link = await findLetterLink(ctx, params['token'] ?? '');
    return found(link.door === 'expired' || link.door === 'replaced' ? link : null);
  },
  form: (visit) => ({
    path: `${linkPath(visit)}/lien`,
    button: w.renew[visit.lang],
    data: { turbo: 'false' },
  }),
  mails: toLinkHolder,
  act: ({ ctx, site: { publicUrl } }, { invitation }, { once }) =>
    renewLink(ctx, invitation, { publicUrl, once }),
  refusals: copyRefusals,
  back: (visit) => `${linkPath(visit)}?envoi`,
});

/** With `only`, the button of one letter's page. */
type Copies = Pick<Requests, 'candidature' | 'letters'> & { readonly only?: TeamLetter };

export const teamCopies: DeclaredForm<Copies> = fieldForm({
  load: (visit): Promise<Copies> => loadRequests(visit),
  fields: (_: Visit, { letters, only }: Copies) => ({
    copies: requestsField(letters.filter(copyAddress)).askedIf(!only),
  }),
  form: ({ lang }, { candidature, only }) => ({
    path: `${lettersPath(candidature.slug)}/copies`,
    ...(only ? { hidden: { copies: only.invitationId } } : { folded: w.several[lang] }),
    button: { label: w.send[lang], kind: 'secondary' },
  }),
  mails: (_, { letters, only }) => ({ to: letters.filter(copyAddress).length, atMost: !only }),
  act: ({ ctx, site: { publicUrl } }, { candidature }, { values, once }) =>
    sendCopies(
      ctx,
      candidature.id,
      values.copies.map((one) => one.invitationId),
      { publicUrl, once },
    ),
  refusals: requestRefusals,
  back: (_, { candidature }) => lettersPath(candidature.slug),
});
