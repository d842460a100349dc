import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { companyDraftNotices, documentWords, draftFilesField } from '#intake/parts.tsx';
import type { KnownIdentity } from '#intake/public.ts';
import { closingSentence, documentFiles, knownIdentity } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { FormScreens } from '#kit/forms/act-screens.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { mailConditions } from '#kit/forms/mailed.ts';
import { fieldsOf } from '#kit/forms/questions.tsx';
import { SectionButton } from '#kit/forms/section-button.tsx';
import { type Objection, worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate, withViewer } from '#kit/http/with-mandate.ts';
import type { Texts } from '#kit/questionnaire/answers.ts';
import { attachmentRefusals } from '#kit/questionnaire/attachments.messages.ts';
import { tiedAnswers } from '#kit/questionnaire/company-fields.ts';
import { type Attachments, draftTexts, type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { FillingNotices } from '#kit/questionnaire/filling-view.tsx';
import type { ChosenFiles } from '#kit/questionnaire/form-fields.ts';
import { type CompanyVisit, changedAnswers } from '#register/public.ts';
import { callCrumbs, Tracks } from '../calls/call.component.tsx';
import { callWords } from '../calls/messages.ts';
import { toSides } from '../core/mailed.component.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import type { Request as Statements } from '../model/application.rules.ts';
import { awaitsSiret, isKnownByName } from '../model/beneficiary.rules.ts';
import { type Call, callState, closingOf } from '../model/call.rules.ts';
import { applicationPath, applyPath, callPath, draftPath, teamPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { applicantMandates, fundingPermissions, isApplicant } from '../model/rights.rules.ts';
import { saveDraft } from './drafts.actions.ts';
import { DraftAnswers, DraftSaved, OtherDocuments } from './drafts.component.tsx';
import { draftWords } from './drafts.messages.ts';
import { attachedFiles, type Draft, deadlineFor, findDraft } from './drafts.queries.ts';
import { draftSetup, fillingSetup } from './filling.component.ts';
import { stepWords } from './messages.ts';
import { grantSummaries, ownApplications } from './queries.ts';
import { fileApplication } from './request.actions.ts';
import { requestField } from './request-fields.component.ts';

interface Applying {
  readonly call: Call;
  /** The request under the mandate of the organisation that applies. */
  readonly applicant: Visit;
  readonly organisationId: string;
  /** Only for one of the company's own people. */
  readonly companyVisit: CompanyVisit | null;
  readonly companyNotices: VNode | null;
  readonly filling: Filling;
  /** Under which the posted form was drawn. */
  readonly version: number;
  readonly draft: Draft | null;
  readonly files: readonly Piece[];
  readonly deadline: string | null | false;
  /** What a button that saves the draft does next. Null when the application is filed. */
  readonly saving: { readonly next: string; readonly question: string } | null;
  /** The person has just chosen another of their organisations, which has no draft: the form's version is the first one's. */
  readonly isMoved: boolean;
}

/** When each form arrived. The form is handled again if a colleague saves at the same moment, which must not make it late. */
const arrivals = new WeakMap<Request, Date>();

function arrivalOf({ request, ctx }: Visit): Date {
  const at = arrivals.get(request) ?? ctx.now();
  arrivals.set(request, at);
  return at;
}

const formPath = (call: Call): string => `${callPath(call)}/demande`;

async function savingOf(visit: Visit): Promise<Applying['saving']> {
  const [act = '', question = ''] = (await hiddenField(visit, 'act')).split(' ');
  if (visit.path.endsWith('/demande/pieces')) return { next: 'question', question };
  return ['save', 'attach', 'invite'].includes(act) ? { next: act, question } : null;
}

function attachmentsOf(visit: Visit, call: Call, organisationId: string, draft: Draft | null): Attachments {
  const path = draft && visit.href(draftPath(draft.id));
  return {
    hint: documentWords.filesHint[visit.lang],
    formUpload: visit.href(`${formPath(call)}/pieces?pour=${organisationId}`),
    ...(path && {
      upload: `${path}/pieces`,
      removal: `${path}/retrait`,
      fileAddress: (id) => `${path}/pieces/${id}`,
    }),
  };
}

/** Who applies, as they last said for a grant, or else as the site knows them. */
function identityTexts(last: Statements | undefined, known: KnownIdentity, fallbackName: string): Texts {
  const territory = last?.territory ?? known.company?.commune ?? '';
  if (last && !isKnownByName(last)) {
    const { beneficiary, siret, country, registration } = last;
    return {
      beneficiary: known.presentName(beneficiary),
      siret: siret ?? '',
      country: country ?? '',
      registration: registration ?? '',
      territory,
    };
  }
  const hasNoCompany = last && awaitsSiret(last) && !known.siret && !known.abroad;
  return {
    beneficiary: known.name ?? known.presentName(last?.beneficiary ?? fallbackName),
    ...(known.country && !hasNoCompany && { country: known.country }),
    ...known.abroad,
    siret: known.siret ?? '',
    noCompany: hasNoCompany ? 'yes' : '',
    territory,
  };
}

async function load(visit: Visit): Promise<Applying> {
  const chosen = await hiddenField(visit, 'organisation', 'pour');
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
  const drawn = call.versions[Number(await hiddenField(visit, 'callVersion')) - 1] ?? call;
  const known = await knownIdentity(applicant, organisationId);
  const filling = await openFilling(visit, {
    ...fillingSetup(visit, call, files),
    ...(draft && draftSetup(call, draft)),
    postedUnder: questionnaireOf(drawn.rules),
    filedOn: today,
    suggested: {
      ...identityTexts(last, known, applicant.viewer.acting?.organisationName ?? ''),
      organisation: organisationId,
    },
    company: known.company,
    attachments: attachmentsOf(visit, call, organisationId, draft),
    path: formPath(call),
  });
  return {
    call,
    applicant,
    organisationId,
    companyVisit: known.companyVisit,
    companyNotices: await companyDraftNotices(known.companyVisit, grantSummaries, call.id, draft?.id),
    filling,
    version: drawn.version,
    draft,
    files,
    deadline: await deadlineFor(hand, call, organisationId, arrivalOf(visit)),
    saving: await savingOf(visit),
    isMoved: !draft && !['', organisationId].includes(await hiddenField(visit, 'draftOf')),
  };
}

/** What may answer a call for accelerators: the fund never invests in a startup itself. */
const applicantKinds = ['company', 'fund', 'startup'] as const;

/** A call for accelerators first asks what the applicant is. The answer is checked, and only the draft keeps it. */
function statementsField(
  visit: Visit,
  { call, organisationId }: Pick<Applying, 'call' | 'organisationId'>,
  filling: Filling | null,
): FormField<Statements> {
  const { company, fund, startup } = callWords;
  const kind = ask
    .choice(callWords.kind, { company, fund, startup }, { among: applicantKinds })
    .check((chosen) => chosen === 'startup' && 'DIRECT_INVESTMENT');
  const request = requestField(call, {
    lang: visit.lang,
    today: civilDay(arrivalOf(visit)),
    organisationId,
    filling,
  });
  if (call.purpose !== 'accelerator') return request;
  return ask.group({ kind, request }).map((values) => values.request);
}

interface ApplyValues {
  /** Null when the draft is saved, unchecked. */
  readonly statements: Statements | null;
  readonly chosenFiles: ChosenFiles;
}

function applyFields(visit: Visit, applying: Applying): FormField<ApplyValues> {
  const { call, organisationId, filling, files, deadline, saving } = applying;
  const mandates = applicantMandates(visit.viewer);
  const onBehalf = ask.one(callWords.onBehalf, mandates, (one) => ({
    value: one.organisationId,
    label: one.organisationName,
  }));
  const documents = <OtherDocuments visit={visit} filling={filling} call={call} files={files} />;
  const filing = ask.group({
    callVersion: ask
      .hidden()
      .check((version) => [
        ...(deadline === false ? [{ field: null, code: 'CALL_NOT_OPEN' }] : []),
        ...(Number(version || 1) === call.version ? [] : [{ field: null, code: 'CALL_CHANGED' }]),
      ]),
    statements: statementsField(visit, applying, filling),
    documents: ask.note(draftWords.documents, documents),
    attests: ask.tick(callWords.attests).check((isTicked) => !isTicked && 'NOT_ATTESTED'),
  });
  return ask
    .group({
      organisation: onBehalf
        .asText()
        .check((id) => !['', organisationId].includes(id) && 'NOT_OFFERED')
        .askedIf(mandates.length > 1),
      filing: filing.onlyIf(() => saving === null),
      chosenFiles: draftFilesField(filling, files, saving?.next === 'question' ? saving.question : null),
    })
    .map((values) => ({ statements: values.filing?.statements ?? null, chosenFiles: values.chosenFiles }));
}

/** `visit.ctx` carries the check against a colleague's save. */
function contextOf(visit: Visit, { applicant }: Applying): ActionContext {
  return { ...actionContextOf(withViewer(visit, applicant.viewer)), today: civilDay(arrivalOf(visit)) };
}

function draftFields(visit: Visit, applying: Applying, texts: Texts): Texts {
  const { filling, version } = applying;
  const own = fieldsOf(statementsField(visit, applying, null).parts.questions('', visit.lang), visit.lang);
  return {
    ...Object.fromEntries(own.map(({ name }) => [name, texts[name]?.trim() ?? ''])),
    ...draftTexts(filling, texts),
    callVersion: String(version),
  };
}

/** Answers where to go next. */
async function send(
  visit: Visit,
  applying: Applying,
  sent: Submitted<ApplyValues>,
): Promise<Result<string, Objection>> {
  const { call, organisationId, filling, saving } = applying;
  const { statements, chosenFiles: files } = sent.values;
  const hand = contextOf(visit, applying);
  if (statements) {
    const request = { ...sent, values: statements };
    const tied = tiedAnswers(filling.questionnaire, statements.replies);
    const correction = await changedAnswers(applying.companyVisit, statements.siret, tied);
    const filed = await fileApplication(
      hand,
      call,
      request,
      undefined,
      arrivalOf(visit),
      visit.lang,
      correction,
    );
    return filed.ok ? ok(applicationPath(filed.value)) : filed;
  }
  const fields = draftFields(visit, applying, filling.texts);
  const saved = await saveDraft(hand, call, { fields, files }, `${sent.once}/${sent.content}`);
  if (!saved.ok) return saved;
  const { next, question = '' } = saving ?? {};
  if (next === 'question')
    return ok(`${applyPath(call, organisationId)}#item-${encodeURIComponent(question)}`);
  if (next === 'attach')
    return ok(`${draftPath(saved.value)}${question ? `?${new URLSearchParams({ question })}` : ''}`);
  return ok(
    next === 'invite' ? teamPath(call, organisationId) : `${applyPath(call, organisationId)}&fait=brouillon`,
  );
}

/** /financements/appels/:slug/demande: submits at once, or saves a draft. Who has applied before does not type again who they are. */
export const requestForm: FormScreens = fieldScreens<Applying, string, string, FormField<ApplyValues>>({
  refusals: { ...attachmentRefusals, ...fundingRefusals },
  load,
  reloads: true,
  revise: ({ filling }) => filling.revision,
  fields: applyFields,
  page: (visit, { call, organisationId, filling, draft, deadline, isMoved, companyNotices }) => {
    const { lang, viewer } = visit;
    const w = inLang(draftWords, lang);
    const save = (label: string, value: string): Button => ({ label, kind: 'secondary', name: 'act', value });
    return {
      path: formPath(call),
      kicker: call.title[lang],
      title: callWords.apply[lang],
      lead: callWords.applyLead[lang],
      crumbs: callCrumbs(lang, call),
      before: (
        <>
          {draft && visit.url.searchParams.has('fait') && (
            <DraftSaved
              visit={visit}
              filling={filling}
              questions={statementsField(visit, { call, organisationId }, filling).parts.questions('', lang)}
            />
          )}
          {deadline !== false && companyNotices}
          <FillingNotices filling={filling} />
          {deadline && <p>{worded(draftWords.deadline, { day: deadline }, lang)}</p>}
          {call.closesOn !== null && callState(call, visit.ctx.now()) === 'open' && (
            <p>{closingSentence(closingOf(call), lang)}</p>
          )}
          {deadline !== false && <SectionButton to="formulaire" label={stepWords.goToForm[lang]} />}
          <Tracks lang={lang} call={call} />
          <div id="formulaire" />
        </>
      ),
      closed: deadline === false ? fundingRefusals.CALL_NOT_OPEN[lang] : null,
      after: deadline === false && draft && (
        <DraftAnswers
          visit={visit}
          filling={filling}
          call={call}
          organisationId={organisationId}
          documentsPath={draftPath(draft.id)}
        />
      ),
      hidden: {
        callVersion: String(call.version),
        ...(applicantMandates(viewer).length > 1 && { draftOf: organisationId }),
      },
      texts: isMoved ? { values: filling.values } : filling,
      button: [
        { label: callWords.apply[lang] },
        save(w.save, 'save'),
        save(w.saveAndAttach, 'attach'),
        save(w.saveAndInvite, 'invite'),
      ],
    };
  },
  mails: (visit, applying) => toSides(visit, 'both', [applying], mailConditions.submitted),
  act: send,
  autosave: {
    save: async (visit, applying, typed) => {
      const { call, organisationId, deadline } = applying;
      if (!['', organisationId].includes(typed['organisation'] ?? ''))
        return refuse({ field: 'organisation', code: 'NOT_OFFERED' });
      const stored = draftFields(visit, applying, typed);
      const saved = await saveDraft(contextOf(visit, applying), call, { fields: stored }, null);
      if (!saved.ok) return saved;
      return ok({
        stored,
        ...(typed['draftOf'] && {
          hidden: { draftOf: organisationId },
          address: applyPath(call, organisationId),
        }),
        warning: deadline === false ? draftWords.savedTooLate[visit.lang] : undefined,
      });
    },
  },
  next: (path) => path,
});

/** POST /financements/appels/:slug/demande/pieces: saves the draft with the files chosen at its questions, and never files it. */
export const postRequestWithFiles: Screen = requestForm.postWithFiles(documentFiles);
