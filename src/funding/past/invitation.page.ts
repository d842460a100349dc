import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { formOf } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { mayInvite } from '#people/public.ts';
import { applicantRefusals } from '../applicants/messages.ts';
import { inviteApplicant } from '../applicants/team.actions.ts';
import { applicationWords } from '../applications/messages.ts';
import { findApplication } from '../applications/queries.ts';
import { callWords } from '../calls/messages.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { type Application, isImported } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayQuestion } from '../model/rights.rules.ts';
import { pastWords } from './messages.ts';

/** /financements/dossiers/:id/invitation: gives the beneficiary of an imported award an account. */
export const contactForm: ActScreens = actScreens<Application, string, unknown>({
  refusals: applicantRefusals,
  load: async (visit) => {
    const hand = actionContextOf(visit);
    const award = found(await findApplication(hand, visit.params['id']));
    if (!isImported(award)) throw new Stop('NOT_FOUND');
    if (!mayQuestion(hand, award)) throw new Stop('FORBIDDEN');
    return award;
  },
  page: ({ lang }, award) => {
    const w = inLang(callWords, lang);
    return {
      title: applicationWords.inviteHolder[lang],
      kicker: award.beneficiary,
      lead: pastWords.inviteLead[lang],
      crumbs: [fundingCrumb(lang), { path: applicationPath(award.id), label: award.title }],
      questions: [
        { kind: 'text', name: 'name', label: w.person },
        { kind: 'email', name: 'email', label: w.email },
      ],
    };
  },
  act: async (visit, { call, organisationId: id, organisationName: name }, sent) => {
    if (!(await mayInvite(visit, sent.form.text('email').toLowerCase())))
      return refuse({ field: 'email', code: 'DEMO_ADDRESS' });
    const form = formOf(new URLSearchParams({ ...sent.form.values, existing: id }));
    const holder = { id, name, kind: 'applicant', label: name };
    return inviteApplicant(actionContextOf(visit), call, [holder], { ...sent, form });
  },
  next: (_, __, { id }) => `${applicationPath(id)}?invitation=envoyee`,
});
