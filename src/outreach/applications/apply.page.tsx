// The application form, for a company or for the team that files for one.
import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { ClosedDraft, companyDraftNotices, documentWords, draftFilesField } from '#intake/parts.tsx';
import { closingSentence, documentFiles, knownIdentity } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField, type WithValues } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ActPage, FormScreens } from '#kit/forms/act-screens.tsx';
import type { Autosaved } from '#kit/forms/autosave.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import { mailConditions } from '#kit/forms/mailed.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type Answers, answerTexts, type Texts } from '#kit/questionnaire/answers.ts';
import { attachmentRefusals } from '#kit/questionnaire/attachments.messages.ts';
import { tiedAnswers } from '#kit/questionnaire/company-fields.ts';
import { filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { type Attachments, type FillingSetup, openFilling } from '#kit/questionnaire/filling.ts';
import { FillingNotices } from '#kit/questionnaire/filling-view.tsx';
import { type ChosenFiles, questionnaireField } from '#kit/questionnaire/form-fields.ts';
import { countHolders } from '#people/public.ts';
import { type CompanyVisit, changedAnswers, siretFacts } from '#register/public.ts';
import { callCrumbs, visibleCall } from '../calls/access.page.ts';
import { type Application, isInPlay } from '../calls/application.rules.ts';
import {
  applicationPath,
  applyPath,
  type CallWithQuestions,
  manages,
  questionsOf,
} from '../calls/call.rules.ts';
import { callWords, ownFields } from '../calls/messages.ts';
import { applicationsOf } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { readApplication } from './access.page.ts';
import { filePath } from './answers.component.tsx';
import { placeSummaries } from './company.queries.ts';
import { type Entry, fileApplication, type Identity, saveDraft } from './filing.actions.ts';
import { deleteForm } from './forms.page.ts';
import { identityField, uncheckedDraft } from './identity.page.ts';
import { applicationRefusals, applicationWords } from './messages.ts';
import { filesOf, requestsOf } from './queries.ts';
import { filesPath, mayLackSiret, versionToFill, whyNotFiled } from './rules.ts';

const all = { ...callWords, ...applicationWords };

export function fillingSetup(
  visit: Visit,
  call: CallWithQuestions,
  application: Application | null,
  files: readonly Piece[],
): FillingSetup {
  const isFiled = !isDraft({ application });
  const under = application && questionsOf(call, application.version);
  const stored = application &&
    under && {
      ...(!isFiled
        ? application.draft
        : {
            name: application.name,
            siret: application.siret ?? '',
            ...application.abroad,
            ...answerTexts(under, application.answers, visit.lang),
          }),
      ...(application.organisationId === null && {
        contact: application.contactEmail ?? application.draft['contact'] ?? '',
      }),
    };
  return {
    questionnaire: questionsOf(call, versionToFill(call, application)),
    ownFields,
    isFounder: ({ siret, country }) => mayLackSiret(call, application) && !siret?.trim() && !country,
    ...(stored && under && { stored, storedUnder: under, isFiled }),
    ...(isFiled && application?.filedAt && { filedOn: civilDay(application.filedAt) }),
    lookUp: (siret) => siretFacts(visit, siret),
    files: (key) => filesIn(files, slotOf(key)),
  };
}

interface Applying extends Entry {
  readonly closed: ReturnType<typeof whyNotFiled>;
  readonly files: readonly Piece[];
  /** Only for one of the company's own people, until the application is filed. */
  readonly companyVisit: CompanyVisit | null;
  readonly companyNotices: VNode | null;
  /** What a button that saves the draft does next. Null when the application is filed. */
  readonly saving: { readonly next: string; readonly question: string } | null;
}

type Subject = Omit<Entry, 'version' | 'filling'>;

function isDraft({ application }: Pick<Entry, 'application'>): boolean {
  return !application || application.state === 'draft';
}

function hiddenSubject({ call, application, organisationId }: Subject): Record<string, string> {
  return application ? { dossier: application.id } : { pour: organisationId ?? call.owner.id };
}

function attachmentsOf(visit: Visit, subject: Subject): Attachments {
  const { call, application } = subject;
  const query = new URLSearchParams(hiddenSubject(subject));
  return {
    hint: documentWords.filesHint[visit.lang],
    ...(isDraft(subject) && { formUpload: visit.href(`${applyPath(call)}/pieces?${query}`) }),
    ...(application && {
      upload: visit.href(`${applicationPath(call, application.id)}/pieces`),
      removal: visit.href(applicationPath(call, application.id)),
      fileAddress: (id) => visit.href(filePath(call, application, id)),
    }),
  };
}

async function savingOf(visit: Visit): Promise<Applying['saving']> {
  const [act = '', question = ''] = (await hiddenField(visit, 'act')).split(' ');
  if (visit.path.endsWith('/candidature/pieces')) return { next: 'question', question };
  return act === 'save' || act === 'attach' ? { next: act, question } : null;
}

/** `dossier` names an application. Without it, `pour` names the organisation under whose mandate the person acts. */
async function subjectOf(visit: Visit): Promise<Subject> {
  const id = await hiddenField(visit, 'dossier', 'dossier');
  const actingFor = await hiddenField(visit, 'pour', 'pour');
  if (id !== '') {
    const reading = await readApplication(visit, id);
    const { call, application } = found(reading.isAuthor ? reading : null);
    return { call, application, organisationId: application.organisationId };
  }
  const call = await visibleCall(visit);
  const { organisationId } = found(visit.viewer.acting);
  // "Not found" makes the request run again under this person's next mandate.
  found(call.state !== 'draft' && ['', organisationId].includes(actingFor) ? call : null);
  if (manages(visit.viewer, call)) return { call, application: null, organisationId: null };
  found(
    may(visit.viewer, outreachPermissions, 'call.apply') && organisationId !== call.owner.id ? call : null,
  );
  const own = await applicationsOf(visit.ctx, [organisationId]);
  const application = own.find((one) => one.callId === call.id) ?? null;
  return { call, application, organisationId };
}

async function load(visit: Visit): Promise<Applying> {
  const { ctx, viewer } = visit;
  const subject = await subjectOf(visit);
  const { call, application, organisationId } = subject;
  const version = versionToFill(call, application);
  const posted = Number(await hiddenField(visit, 'callVersion'));
  const files = application ? await filesOf(ctx, application) : [];
  const known = organisationId && isDraft(subject) ? await knownIdentity(visit, organisationId) : null;
  const filling = await openFilling(visit, {
    ...fillingSetup(visit, call, application, files),
    attachments: attachmentsOf(visit, subject),
    ...(!isDraft(subject) && { attachNote: all.attachElsewhere[visit.lang] }),
    path: applyPath(call),
    postedUnder: call.versions[posted - 1] ?? questionsOf(call, version),
    ...(known && {
      suggested: {
        name: known.name ?? viewer.acting?.organisationName ?? '',
        siret: known.siret ?? '',
        ...(known.country && { country: known.country }),
        ...known.abroad,
      },
      company: known.company,
    }),
  });
  const asked = application ? await requestsOf(ctx, application.id) : [];
  const standing = { state: application?.state ?? 'draft', isByTeam: organisationId === null };
  return {
    ...subject,
    version,
    filling,
    files,
    companyVisit: known?.companyVisit ?? null,
    companyNotices: await companyDraftNotices(
      known?.companyVisit ?? null,
      placeSummaries,
      call.id,
      application?.id,
    ),
    saving: await savingOf(visit),
    closed: whyNotFiled(call, standing, asked, visit.ctx.now()),
  };
}

interface ApplyValues {
  /** Null in a company's draft, which is not checked. */
  readonly identity: Identity | null;
  /** Null in any draft. */
  readonly answers: Answers | null;
  readonly chosenFiles: ChosenFiles;
}

function applyFields(visit: Visit, applying: Applying): FormField<ApplyValues> {
  const { organisationId, filling, files, saving, closed } = applying;
  return ask
    .group({
      isOpen: ask.fixed(null).check(() => !saving && closed && { field: null, code: closed }),
      identity: identityField(visit, applying).onlyIf(() => (saving ? !organisationId : !closed)),
      answers: questionnaireField(filling).onlyIf(() => !saving && !closed),
      chosenFiles: draftFilesField(filling, files, saving?.next === 'question' ? saving.question : null),
    })
    .map(({ identity, answers, chosenFiles }) => ({ identity, answers, chosenFiles }));
}

function pageOf(visit: Visit, applying: Applying): WithValues<ActPage, ApplyValues> {
  const { lang } = visit;
  const w = inLang(all, lang);
  const { call, application, organisationId, filling, closed } = applying;
  const isFiled = !isDraft(applying);
  const isCorrection = application !== null && isInPlay(application);
  const save = (label: string, value: string): Button => ({ label, kind: 'secondary', name: 'act', value });
  const own =
    application && isFiled ? [{ path: applicationPath(call, application.id), label: application.name }] : [];
  return {
    path: applyPath(call),
    kicker: application?.name ?? call.title[lang],
    title: isCorrection ? w.correct : organisationId ? w.apply : w.fileFor,
    ...(!isFiled && { lead: organisationId ? w.applyLead : w.fileForLead }),
    crumbs: callCrumbs(lang, call, ...own),
    notice: visit.url.searchParams.has('fait') && { kind: 'success', text: w.draftSaved },
    before: (
      <>
        {!closed && applying.companyNotices}
        <FillingNotices filling={filling} />
        {!isFiled && !closed && <p>{closingSentence(call, lang)}</p>}
      </>
    ),
    closed: closed && applicationRefusals[closed][lang],
    hidden: { callVersion: String(applying.version), ...hiddenSubject(applying) },
    texts: filling,
    button: [
      { label: isCorrection ? w.saveCorrection : w.submit },
      ...(isFiled ? [] : [save(w.saveDraft, 'save'), save(w.saveAndAttach, 'attach')]),
    ],
    after: application && !isFiled && (
      <>
        {closed && (
          <ClosedDraft
            visit={visit}
            filling={filling}
            questions={applyFields(visit, applying).parts.questions('', lang)}
            documentsPath={applying.files.length > 0 ? filesPath(call, application.id) : null}
          />
        )}
        <deleteForm.Form visit={visit} thing={{ call, application, isAuthor: true, isTeam: false }} />
      </>
    ),
  };
}

/** Answers where to go next. */
async function send(
  visit: Visit,
  applying: Applying,
  sent: Submitted<ApplyValues>,
): Promise<Result<string, Objection>> {
  const { call, filling, saving } = applying;
  const { identity, answers, chosenFiles: files } = sent.values;
  const hand = actionContextOf(visit);
  if (identity && answers) {
    const tied = tiedAnswers(filling.questionnaire, answers);
    const correction = await changedAnswers(applying.companyVisit, identity.siret, tied);
    const filed = await fileApplication(
      hand,
      applying,
      { ...sent, values: { ...identity, answers } },
      correction,
    );
    return filed.ok ? ok(`${applicationPath(call, filed.value.id)}?fait=depot`) : filed;
  }
  const draft = { ...uncheckedDraft(visit, applying, filling.texts), ...(identity && { identity }), files };
  const saved = await saveDraft(hand, applying, draft, `${sent.once}/${sent.content}`);
  if (!saved.ok) return saved;
  const { id } = saved.value;
  const { next, question = '' } = saving ?? {};
  if (next === 'attach')
    return ok(`${filesPath(call, id)}${question ? `&${new URLSearchParams({ question })}` : ''}`);
  const place = next === 'question' ? `#item-${encodeURIComponent(question)}` : '&fait=brouillon';
  return ok(`${applyPath(call)}?dossier=${id}${place}`);
}

async function autosave(
  visit: Visit,
  applying: Applying,
  typed: Texts,
): Promise<Result<Autosaved, Objection>> {
  const { call, closed } = applying;
  const draft = uncheckedDraft(visit, applying, typed);
  const saved = await saveDraft(actionContextOf(visit), applying, draft, null);
  if (!saved.ok) return saved;
  const { id } = saved.value;
  const contact = draft.identity.contact_email;
  return ok({
    stored: { ...draft.texts, ...(contact && { contact }) },
    hidden: { dossier: id, pour: null },
    address: `${applyPath(call)}?dossier=${id}`,
    warning: closed ? applicationRefusals[closed][visit.lang] : undefined,
  });
}

/** /places/:slug/candidature */
export const applyForm: FormScreens = fieldScreens<Applying, string, string, FormField<ApplyValues>>({
  refusals: { ...attachmentRefusals, ...applicationRefusals },
  load,
  reloads: true,
  revise: ({ filling }) => filling.revision,
  fields: applyFields,
  page: pageOf,
  mails: async ({ ctx }, { organisationId }) =>
    organisationId === null
      ? { to: 1, when: mailConditions.addressGiven }
      : { to: await countHolders(ctx, [organisationId], ['beneficiary']), when: mailConditions.submitted },
  act: send,
  autosave: { isOn: isDraft, save: autosave },
  next: (path) => path,
});

/** POST /places/:slug/candidature/pieces: saves the draft with the files chosen at its questions, and never files it. */
export const postApplicationWithFiles: Screen = applyForm.postWithFiles(documentFiles);
