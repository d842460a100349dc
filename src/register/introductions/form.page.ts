import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { undoDays } from '#people/public.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { publicReader } from '../core/visibility.queries.ts';
import { namedCompanies } from '../shortlist-links/companies.queries.ts';
import { sentText, refusals as submissionRefusals } from '../submissions/form.page.tsx';
import { submissionWords } from '../submissions/messages.ts';
import { emailField, messageField, nameField, organisationField } from './fields.component.ts';
import { introductionWords } from './messages.ts';
import { requestFromTeam, sentOnce } from './request.actions.ts';

export const refusals = {
  ...submissionRefusals,
  CLOSED: introductionWords.closed,
  REFUSES_ALL: introductionWords.refusesAll,
  NO_RECIPIENT: introductionWords.skipped,
  ALREADY_ANSWERED: introductionWords.alreadyAnswered,
};

/** /acteurs/:slug/mise-en-relation, a released form. It sends no mail until the team decides, and does not tell whether the team has a contact. */
export const singleForm: ActScreens = fieldScreens({
  load: async ({ ctx, params }: Visit) =>
    found((await namedCompanies(publicReader(ctx), [params['slug'] ?? '']))[0]),
  fields: (visit: Visit) => ({
    name: nameField,
    email: emailField,
    organisation: organisationField,
    message: messageField,
    privacy: ask.note('', privacyNote(visit, introductionWords.privacy[visit.lang](undoDays))),
  }),
  page: (visit, company) => {
    const { lang, url } = visit;
    const w = inLang(introductionWords, lang);
    return {
      kicker: company.name,
      title: w.ask,
      lead: w.lead,
      crumbs: directoryCrumbs(lang, company),
      headers: { 'x-robots-tag': 'noindex' },
      closed: company.obstacle && (company.obstacle === 'closed' ? w.closed : w.refusesAll),
      sent: url.searchParams.has('envoi') ? sentText(visit) : null,
      button: submissionWords.send[lang],
    };
  },
  act: async ({ ctx, lang }, { id, obstacle }, { values, key }) => {
    if (obstacle) return refuse(obstacle === 'closed' ? ('CLOSED' as const) : ('REFUSES_ALL' as const));
    const done = await requestFromTeam(ctx, { ...values, lang }, { actorIds: [id], isSingleForm: true }, key);
    return sentOnce(done);
  },
  refusals,
  next: (_done, _visit, { slug }) => `/acteurs/${slug}/mise-en-relation?envoi`,
});
