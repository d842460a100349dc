// The manager's pages about who may apply.
import type { VNode } from 'preact';
import { lateFilingScreens, signUpApproval } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Screen } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { listOrganisations, mayInvite } from '#people/public.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { managedCall } from '../calls/versions.page.ts';
import type { Call } from '../model/call.rules.ts';
import { callPath, callSubject } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { applicantWords, applicantRefusals as refusals } from './messages.ts';
import { type KnownApplicant, knownApplicants } from './queries.ts';
import { decideSignUp, signUpCallOf } from './sign-up.actions.ts';
import { decideLateFiling, inviteApplicant } from './team.actions.ts';

const approval = signUpApproval({
  load: async (visit) => signUpCallOf(await managedCall(visit), actionContextOf(visit).today),
  answer: decideSignUp,
  next: ({ path }, isAccepted) => `${path}?${isAccepted ? 'invitation=validee' : 'fait=refus'}`,
  back: ({ path }) => `${path}/invitation`,
});

/** /financements/appels/:slug/invitation */
export const invitationForm = actScreens<
  { call: Call; known: KnownApplicant[]; signUps: VNode | null },
  string,
  unknown
>({
  refusals,
  load: async (visit) => {
    const call = await managedCall(visit);
    const all = await knownApplicants(actionContextOf(visit), visit.site.demo);
    // A territory's team is not the manager's to change.
    return {
      call,
      known: all.filter((one) => one.kind === 'applicant'),
      signUps: await approval.table(visit, signUpCallOf(call, actionContextOf(visit).today)),
    };
  },
  page: (visit, { call, known, signUps }) => {
    const { lang } = visit;
    const [w, names] = [inLang(applicantWords, lang), inLang(callWords, lang)];
    const existing: Question = {
      kind: 'picker',
      name: 'existing',
      label: w.existing,
      hint: w.existingHint,
      optional: true,
      prompt: w.noExisting,
      choices: [
        ...known.map((one) => ({ value: one.id, label: one.label })),
        { value: 'new', label: w.namesake },
      ],
    };
    return {
      title: names.invite,
      lead: names.inviteLead,
      before: visit.site.mail === 'none' && <MailNotice visit={visit} />,
      crumbs: callCrumbs(lang, call),
      questions: [
        { kind: 'text', name: 'organisation', label: names.organisation, hint: w.newNameHint },
        ...(known.length > 0 ? [existing] : []),
        { kind: 'text', name: 'name', label: names.person },
        { kind: 'text', name: 'email', label: names.email },
      ],
      after: signUps,
    };
  },
  act: async (visit, { call, known }, sent) =>
    (await mayInvite(visit, sent.form.text('email').toLowerCase()))
      ? inviteApplicant(actionContextOf(visit), call, known, sent)
      : refuse({ field: 'email', code: 'DEMO_ADDRESS' }),
  next: (_, __, { call }) => `${callPath(call)}?invitation=envoyee`,
});

export const postApproval: Screen = approval.postOn(invitationForm.show);

/** /financements/appels/:slug/depot-tardif */
export const lateFilingForm = lateFilingScreens(async (visit) => {
  const call = await managedCall(visit);
  const known = await knownApplicants(actionContextOf(visit), visit.site.demo);
  return {
    key: callSubject(call.id),
    title: call.title,
    path: callPath(call),
    applyPath: `${callPath(call)}/demande`,
    lastDay: call.closesOn,
    organisations: [
      ...known.filter((one) => one.kind !== 'territory').map(({ id, label }) => ({ id, name: label })),
      ...(await listOrganisations(visit.ctx)).filter((one) => one.kind === 'territory'),
    ],
    roles: fundingPermissions['funding.apply'],
  };
}, decideLateFiling);
