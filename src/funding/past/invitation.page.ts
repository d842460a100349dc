import { inviteeFields } from '#intake/parts.tsx';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import { countHolders } from '#people/public.ts';
import { applicantRefusals } from '../applicants/messages.ts';
import { type InvitedApplicant, inviteApplicant } from '../applicants/team.actions.ts';
import { applicationWords } from '../applications/messages.ts';
import { findApplication } from '../applications/queries.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { type Application, isImported, presentName } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayQuestion } from '../model/rights.rules.ts';
import { pastWords } from './messages.ts';

/** /financements/dossiers/:id/invitation: gives the beneficiary of an imported award an account. */
export const contactForm: ActScreens = fieldScreens<
  Application,
  string,
  unknown,
  FormField<InvitedApplicant>
>({
  refusals: applicantRefusals,
  load: async (visit) => {
    const hand = actionContextOf(visit);
    const award = found(await findApplication(hand, visit.params['id']));
    if (!isImported(award)) throw new Stop('NOT_FOUND');
    if (!mayQuestion(hand, award)) throw new Stop('FORBIDDEN');
    return award;
  },
  fields: (visit, { organisationId: id, organisationName: name }) =>
    ask.group<InvitedApplicant>({ organisation: ask.fixed({ id, name }), ...inviteeFields(visit) }),
  page: ({ lang }, award) => ({
    title: applicationWords.inviteHolder[lang],
    kicker: presentName(award),
    lead: pastWords.inviteLead[lang],
    crumbs: [fundingCrumb(lang), { path: applicationPath(award.id), label: award.title }],
  }),
  mails: async ({ ctx }, award) => ({
    to: 1 + (await countHolders(ctx, [award.organisationId], ['beneficiary'])),
  }),
  act: (visit, { call }, sent) => inviteApplicant(actionContextOf(visit), call, sent),
  next: (_, __, { id }) => `${applicationPath(id)}?invitation=envoyee`,
});
