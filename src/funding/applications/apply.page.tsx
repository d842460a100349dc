import type { Piece } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { choicesOf, fieldsOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withMandate, withViewer } from '#kit/http/with-mandate.ts';
import { draftTexts, type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { FillingNotices, fillingQuestion, siretNote } from '#kit/questionnaire/filling-view.tsx';
import { callCrumbs, Tracks } from '../calls/call.component.tsx';
import { deMinimisOn } from '../calls/ceilings.rules.ts';
import { callWords } from '../calls/messages.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { fundingRefusals as refusals } from '../core/refusals.messages.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { applicationPath, applyPath, draftPath, teamPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { applicantMandates, fundingPermissions, isApplicant } from '../model/rights.rules.ts';
import { identityQuestions } from './abroad.component.tsx';
import { saveDraft } from './drafts.actions.ts';
import { DraftSaved, OtherDocuments } from './drafts.component.tsx';
import { draftWords } from './drafts.messages.ts';
import { attachedFiles, type Draft, deadlineFor, findDraft } from './drafts.queries.ts';
import { draftSetup, fillingSetup } from './filling.component.ts';
import { applicantKinds } from './forms.rules.ts';
import { ownApplications } from './queries.ts';
import { fileApplication } from './request.actions.ts';

interface Applying {
  readonly call: Call;
  /** The request under the mandate of the organisation that applies. */
  readonly applicant: Visit;
  readonly organisationId: string;
  readonly filling: Filling;
  /** Under which the posted form was drawn. */
  readonly version: number;
  readonly draft: Draft | null;
  readonly files: readonly Piece[];
  readonly deadline: string | null | false;
}

/** When each form arrived. The form is handled again if a colleague saves at the same moment, which must not make it late. */
const arrivals = new WeakMap<Request, Date>();

function arrivalOf({ request, ctx }: Visit): Date {
  const at = arrivals.get(request) ?? ctx.now();
  arrivals.set(request, at);
  return at;
}

async function load(visit: Visit): Promise<Applying> {
  const isPost = visit.request.method === 'POST';
  const chosen = isPost ? (await visit.form()).text('organisation') : visit.url.searchParams.get('pour');
  const today = civilDay(arrivalOf(visit));
  const applicant = chosen
    ? withMandate(visit, (viewer) => may(viewer, fundingPermissions, 'funding.apply', chosen))
    : visit;
  const hand = { ...actionContextOf(applicant), today };
  const { organisationId } = present(hand.viewer.acting, 'the gate asks for a mandate');
  const call = found(await findCall(visit.ctx, visit.params['slug']));
  const draft = await findDraft(visit.ctx, call, organisationId);
  const files = await attachedFiles(visit.ctx, draft?.id);
  const last = (await ownApplications(hand)).findLast((one) => isApplicant(hand, one));
  const drawn = (isPost && call.versions[Number((await visit.form()).text('callVersion')) - 1]) || call;
  const filling = await openFilling(visit, {
    ...fillingSetup(visit, call, files),
    ...(draft && draftSetup(call, draft)),
    postedUnder: questionnaireOf(drawn.rules),
    suggested: {
      beneficiary: last?.beneficiary ?? applicant.viewer.acting?.organisationName ?? '',
      siret: last?.siret ?? '',
      country: last?.country ?? '',
      registration: last?.registration ?? '',
      territory: last?.territory ?? '',
      organisation: organisationId,
    },
    attach: (key) => ({ label: draftWords.attachOne[visit.lang], name: 'act', value: `attach ${key}` }),
  });
  return {
    call,
    applicant,
    organisationId,
    filling,
    version: drawn.version,
    draft,
    files,
    deadline: await deadlineFor(hand, call, organisationId),
  };
}

/** /financements/appels/:slug/demande: submits at once, or saves a draft. Who has applied before does not type again who they are. */
export const requestForm = actScreens<Applying, string, string>({
  refusals,
  load,
  reloads: true,
  revise: ({ filling }) => filling.revision,
  page: (visit, { call, filling, draft, files, deadline }) => {
    const { lang, viewer } = visit;
    const w = inLang(draftWords, lang);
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
    const questions = filingQuestions(lang, call, actionContextOf(visit).today, filling);
    const documents: Question = {
      kind: 'note',
      name: 'documents',
      label: w.documents,
      content: <OtherDocuments visit={visit} filling={filling} call={call} files={files} />,
    };
    const save = (label: string, value: string): Button => ({ label, kind: 'secondary', name: 'act', value });
    return {
      kicker: call.title[lang],
      title: callWords.apply[lang],
      lead: callWords.applyLead[lang],
      crumbs: callCrumbs(lang, call),
      before: (
        <>
          {draft && visit.url.searchParams.has('fait') && (
            <DraftSaved visit={visit} filling={filling} questions={questions} />
          )}
          <FillingNotices filling={filling} />
          {deadline && <p>{worded(draftWords.deadline, { day: deadline }, lang)}</p>}
          <Tracks lang={lang} call={call} />
        </>
      ),
      closed: deadline === false ? refusals.CALL_NOT_OPEN[lang] : null,
      hidden: { callVersion: String(call.version) },
      values: filling.values,
      saved: filling.saved,
      questions: [
        ...(choices.length > 1 ? [onBehalf] : []),
        ...questions,
        documents,
        { kind: 'tick', name: 'attests', label: callWords.attests[lang] },
      ],
      button: [
        { label: callWords.apply[lang] },
        save(w.save, 'save'),
        save(w.saveAndAttach, 'attach'),
        save(w.saveAndInvite, 'invite'),
      ],
    };
  },
  act: async (visit, { call, applicant, organisationId, filling, version }, sent) => {
    const { lang } = visit;
    if (!['', organisationId].includes(sent.form.text('organisation')))
      return refuse({ field: 'organisation', code: 'NOT_OFFERED' });
    const received = arrivalOf(visit);
    // `visit.ctx` carries the check against a colleague's save.
    const hand = { ...actionContextOf(withViewer(visit, applicant.viewer)), today: civilDay(received) };
    const [act = '', question] = sent.form.text('act').split(' ');
    if (!['save', 'attach', 'invite'].includes(act)) {
      const filed = await fileApplication(hand, call, sent, undefined, received, lang);
      return filed.ok ? ok(applicationPath(filed.value)) : filed;
    }
    const own = fieldsOf(filingQuestions(lang, call, hand.today, null), lang).map(({ name }) => [
      name,
      filling.texts[name] ?? '',
    ]);
    const fields = { ...Object.fromEntries(own), ...draftTexts(filling), callVersion: String(version) };
    const saved = await saveDraft(hand, call, fields, sent);
    if (!saved.ok) return saved;
    if (act === 'attach')
      return ok(`${draftPath(saved.value)}${question ? `?${new URLSearchParams({ question })}` : ''}`);
    return ok(
      act === 'invite' ? teamPath(call, organisationId) : `${applyPath(call, organisationId)}&fait=brouillon`,
    );
  },
  next: (path) => path,
});

/** A call for accelerators first asks what the applicant is. The answer is checked, and not stored. */
function filingQuestions(lang: Lang, call: Call, today: string, filling: Filling | null): Question[] {
  const w = inLang(callWords, lang);
  const kind: Question = {
    kind: 'choice',
    name: 'kind',
    label: w.kind,
    choices: choicesOf(w, applicantKinds),
  };
  return [
    ...(call.purpose === 'accelerator' ? [kind] : []),
    ...applicationQuestions(lang, call, today, filling),
  ];
}

/** What an application stores. Without `filling`, the call's questionnaire is left out. */
export function applicationQuestions(
  lang: Lang,
  { rules }: Call,
  today: string,
  filling: Filling | null,
): Question[] {
  const [w, names] = [inLang(callWords, lang), inLang(fundingWords, lang)];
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
        ...identityQuestions(lang).toSpliced(1, 0, ...(filling ? [siretNote(filling, 'siret')] : [])),
        { kind: 'text', name: 'beneficiary', label: w.legalName },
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
    ...(rules.checklist.length > 0 ? [checksQuestion(rules.checklist, lang)] : []),
    ...(rules.demands.includes('de_minimis') ? [deMinimis] : []),
    ...(filling ? [fillingQuestion(filling)] : []),
  ];
}

function checksQuestion(checklist: Call['rules']['checklist'], lang: Lang): Question {
  return {
    kind: 'group',
    name: 'checks',
    label: callWords.checklist[lang],
    hint: callWords.answerHint[lang],
    questions: checklist.map((one, rank) => ({ kind: 'long', name: `answer${rank}`, label: one[lang] })),
  };
}
