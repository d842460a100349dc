import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { mayInvite } from '#people/public.ts';
import { inviteApplicant } from '../calls/actions.ts';
import { callCrumbs, Tracks } from '../calls/call.component.tsx';
import { deMinimisOn } from '../calls/ceilings.rules.ts';
import { callWords } from '../calls/messages.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { fundingRefusals as refusals } from '../core/refusals.messages.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { applicationPath, callPath } from '../model/paths.rules.ts';
import { applicantMandates, fundingPermissions, isApplicant, manages } from '../model/rights.rules.ts';
import { identityQuestions } from './abroad.component.tsx';
import { applicantKinds } from './forms.rules.ts';
import { ownApplications } from './queries.ts';
import { fileApplication } from './request.actions.ts';

/** /financements/appels/:slug/demande. Who has applied before does not type again who they are (F7.12). */
export const requestForm = actScreens({
  refusals,
  load: async (visit) => ({
    call: found(await findCall(visit.ctx, visit.params['slug'])),
    last: (await ownApplications(actionContextOf(visit))).findLast((one) =>
      isApplicant(actionContextOf(visit), one),
    ),
  }),
  page: (visit, { call, last }) => {
    const { lang, viewer } = visit;
    const { today } = actionContextOf(visit);
    const { beneficiary = viewer.acting?.organisationName ?? '', siret = '', territory = '' } = last ?? {};
    const choices = applicantMandates(viewer).map((one) => ({
      value: one.organisationId,
      label: one.organisationName,
    }));
    const onBehalf: Question = {
      kind: 'choice',
      name: 'organisation',
      label: callWords.onBehalf[lang],
      choices,
    };
    return {
      title: callWords.apply[lang],
      lead: callWords.applyLead[lang],
      crumbs: callCrumbs(lang, call),
      before: <Tracks lang={lang} call={call} />,
      closed: callState(call, today) === 'open' ? null : refusals.CALL_NOT_OPEN[lang],
      values: {
        beneficiary,
        siret,
        country: last?.country,
        registration: last?.registration,
        territory,
        organisation: viewer.acting?.organisationId ?? '',
      },
      questions: [...(choices.length > 1 ? [onBehalf] : []), ...questions(lang, call, today)],
    };
  },
  act: async (visit, { call }, sent) => {
    const chosen = sent.form.text('organisation') || visit.viewer.acting?.organisationId;
    const fits = (viewer: Viewer): boolean => may(viewer, fundingPermissions, 'funding.apply', chosen);
    const applicant = withMandate(visit, fits);
    if (!fits(applicant.viewer)) return refuse({ field: 'organisation', code: 'NOT_OFFERED' } as const);
    return fileApplication(actionContextOf(applicant), call, sent);
  },
  next: applicationPath,
});

function questions(lang: Lang, { rules, purpose }: Call, today: string): Question[] {
  const [w, names] = [inLang(callWords, lang), inLang(fundingWords, lang)];
  const kind: Question = {
    kind: 'choice',
    name: 'kind',
    label: w.kind,
    choices: choicesOf(w, applicantKinds),
  };
  const hint = worded(
    callWords.deMinimisHint,
    { ...deMinimisOn(today), day: deMinimisOn(today).since },
    lang,
  );
  const deMinimis: Question = { kind: 'amount', name: 'deMinimis', label: w.deMinimis, hint };
  return [
    {
      kind: 'group',
      name: 'who',
      label: w.organisation,
      questions: [
        { kind: 'text', name: 'beneficiary', label: w.legalName },
        ...identityQuestions(lang),
        ...(purpose === 'accelerator' ? [kind] : []),
        { kind: 'text', name: 'territory', label: names.territory, hint: w.territoryHint },
      ],
    },
    {
      kind: 'group',
      name: 'what',
      label: names.project,
      questions: [
        { kind: 'text', name: 'title', label: w.title },
        { kind: 'long', name: 'description', label: w.description },
        {
          kind: 'choice',
          name: 'track',
          label: w.track,
          choices: rules.tracks.map((one, rank) => ({ value: `${rank}`, label: one.name })),
        },
        {
          kind: 'choice',
          name: 'instrument',
          label: names.instrument,
          choices: choicesOf(inLang(instrumentNames, lang), rules.instruments),
        },
        { kind: 'amount', name: 'cost', label: w.cost, hint: w.inEuros },
        { kind: 'amount', name: 'asked', label: w.asked, hint: w.inEuros },
      ],
    },
    {
      kind: 'group',
      name: 'checks',
      label: w.checklist,
      hint: w.answerHint,
      questions: rules.checklist.map((one, rank) => ({
        kind: 'long',
        name: `answer${rank}`,
        label: one[lang],
      })),
    },
    ...(rules.demands.includes('de_minimis') ? [deMinimis] : []),
    { kind: 'tick', name: 'attests', label: w.attests },
  ];
}

/** /financements/appels/:slug/invitation */
export const invitationForm = actScreens({
  refusals,
  load: async (visit) => {
    const call = found(await findCall(visit.ctx, visit.params['slug']));
    if (!manages(actionContextOf(visit), call.envelope)) throw new Stop('FORBIDDEN');
    return call;
  },
  page: ({ lang }, call) => ({
    title: callWords.invite[lang],
    lead: callWords.inviteLead[lang],
    crumbs: callCrumbs(lang, call),
    questions: [
      { kind: 'text', name: 'organisation', label: callWords.organisation[lang] },
      { kind: 'text', name: 'name', label: callWords.person[lang] },
      { kind: 'text', name: 'email', label: callWords.email[lang] },
    ],
  }),
  act: async (visit, call, sent) => {
    if (!(await mayInvite(visit, sent.form.text('email').toLowerCase())))
      return refuse({ field: 'email', code: 'DEMO_ADDRESS' } as const);
    const done = await inviteApplicant(actionContextOf(visit), call, sent);
    return done.ok ? ok(call) : done;
  },
  next: (call) => `${callPath(call)}?invitation=envoyee`,
});
