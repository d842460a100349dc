// The manager's pages about who may apply.
import { lateFilingScreens } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { MailNotice } from '#people/parts.tsx';
import { listOrganisations, mayInvite } from '#people/public.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { managedCall } from '../calls/versions.page.ts';
import type { Call } from '../model/call.rules.ts';
import { callPath, callSubject } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { applicantWords, applicantRefusals as refusals } from './messages.ts';
import { type KnownApplicant, knownApplicants, pendingSignUps, type SignUp } from './queries.ts';
import { answerSignUp } from './sign-up.actions.ts';
import { decideLateFiling, inviteApplicant } from './team.actions.ts';

async function signUpsToApprove({ ctx }: Visit, call: Call): Promise<SignUp[]> {
  return (await pendingSignUps(ctx, 'needs_approval', true)).filter((one) => one.call_id === call.id);
}

const approval = declareForm<{ call: Call; id: string }, string, boolean>({
  refusals,
  load: async (visit) => ({ call: await managedCall(visit), id: (await visit.form()).text('signUp') }),
  form: ({ lang }, { call, id }) => ({
    path: `${callPath(call)}/inscriptions`,
    hidden: { signUp: id },
    button: [
      { label: applicantWords.accept[lang], kind: 'secondary', name: 'answer', value: 'accept' },
      { label: applicantWords.reject[lang], kind: 'quiet', name: 'answer', value: 'reject' },
    ],
  }),
  act: async (visit, { call, id }, sent) => {
    const signUp = (await signUpsToApprove(visit, call)).find((one) => one.id === id);
    const isAccepted = sent.form.text('answer') === 'accept';
    if (signUp && isAccepted && !(await mayInvite(visit, signUp.email))) return refuse('DEMO_ADDRESS');
    const done = await answerSignUp(actionContextOf(visit), call, signUp, sent);
    return done.ok ? ok(isAccepted) : done;
  },
  next: (isAccepted, _, { call }) => `${callPath(call)}?${isAccepted ? 'invitation=validee' : 'fait=refus'}`,
  back: (_, { call }) => `${callPath(call)}/invitation`,
});

/** /financements/appels/:slug/invitation */
export const invitationForm = actScreens<
  { call: Call; known: KnownApplicant[]; signUps: SignUp[] },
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
      signUps: await signUpsToApprove(visit, call),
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
      after: signUps.length > 0 && (
        <div id="inscriptions">
          <DataTable
            caption={w.toApprove}
            note={w.toApproveNote}
            rows={signUps}
            columns={[
              { head: names.person, cell: (one) => one.name },
              { head: names.email, cell: (one) => one.email },
              { head: names.organisation, cell: (one) => `${one.organisation} (${one.siret ?? w.joins})` },
              {
                head: w.action,
                cell: (one) => <approval.Form visit={visit} thing={{ call, id: one.id }} about={one.name} />,
              },
            ]}
          />
        </div>
      ),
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
