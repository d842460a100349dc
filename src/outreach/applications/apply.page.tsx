// The application form, for a company or for the team that files for one.
import type { Piece } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerTexts } from '#kit/questionnaire/answers.ts';
import { isFile } from '#kit/questionnaire/definition.ts';
import { filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { type FillingSetup, openFilling } from '#kit/questionnaire/filling.ts';
import { FillingNotices, fillingQuestion, siretNote } from '#kit/questionnaire/filling-view.tsx';
import { actorSuggestions } from '#register/parts.tsx';
import { unitFacts } from '#sirene/public.ts';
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
import { type Entry, fileApplication, saveDraft } from './filing.actions.ts';
import { deleteForm } from './forms.page.ts';
import { applicationRefusals, applicationWords } from './messages.ts';
import { filesOf, requestsOf } from './queries.ts';
import { filesPath, versionToFill, whyNotFiled } from './rules.ts';

const all = { ...callWords, ...applicationWords };

export function fillingSetup(
  { ctx, lang }: Visit,
  call: CallWithQuestions,
  application: Application | null,
  files: readonly Piece[],
): FillingSetup {
  const isDraft = !application || application.state === 'draft';
  const under = application && questionsOf(call, application.version);
  const stored = application &&
    under && {
      ...(isDraft
        ? application.draft
        : {
            name: application.name,
            siret: application.siret ?? '',
            ...answerTexts(under, application.answers, lang),
          }),
      ...(application.organisationId === null && { contact: application.contactEmail ?? '' }),
    };
  return {
    questionnaire: questionsOf(call, versionToFill(call, application)),
    ownFields,
    ...(stored && under && { stored, storedUnder: under, isFiled: !isDraft }),
    lookUp: (siret) => unitFacts(ctx, siret, lang),
    files: (key) => filesIn(files, slotOf(key)).map((one) => one.filename),
    attach: (key) =>
      isDraft
        ? { label: all.attachOne[lang], name: 'act', value: `attach ${key}` }
        : all.attachElsewhere[lang],
  };
}

interface Applying extends Entry {
  readonly closed: ReturnType<typeof whyNotFiled>;
}

/** `dossier` names an application. Without it, `pour` names the organisation under whose mandate the person acts. */
async function subjectOf(
  visit: Visit,
): Promise<Omit<Entry, 'version' | 'filling'> & { last?: Application | undefined }> {
  const isPost = visit.request.method === 'POST';
  const asked = async (name: string): Promise<string> =>
    isPost ? (await visit.form()).text(name) : (visit.url.searchParams.get(name) ?? '');
  const [id, actingFor] = [await asked('dossier'), await asked('pour')];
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
  return { call, application, organisationId, last: own.at(-1) };
}

async function load(visit: Visit): Promise<Applying> {
  const { ctx, viewer } = visit;
  const { last, ...subject } = await subjectOf(visit);
  const { call, application, organisationId } = subject;
  const version = versionToFill(call, application);
  const posted = visit.request.method === 'POST' ? Number((await visit.form()).text('callVersion')) : version;
  const filling = await openFilling(visit, {
    ...fillingSetup(visit, call, application, application ? await filesOf(ctx, application) : []),
    postedUnder: call.versions[posted - 1] ?? questionsOf(call, version),
    ...(organisationId && {
      suggested: { name: last?.name ?? viewer.acting?.organisationName ?? '', siret: last?.siret ?? '' },
    }),
  });
  const asked = application ? await requestsOf(ctx, application.id) : [];
  const standing = { state: application?.state ?? 'draft', isByTeam: organisationId === null };
  return {
    ...subject,
    version,
    filling,
    closed: whyNotFiled(call, standing, asked, actionContextOf(visit).today),
  };
}

function identityQuestions(visit: Visit, { application, organisationId, filling }: Applying): Question[] {
  const w = inLang(all, visit.lang);
  const siret: Question[] = [
    { kind: 'text', name: 'siret', label: 'SIRET', width: 'medium', optional: organisationId === null },
    siretNote(filling, 'siret'),
  ];
  if (organisationId) return [...siret, { kind: 'text', name: 'name', label: w.companyName, maxlength: 140 }];
  const actor: Question = {
    kind: 'text',
    name: 'actor',
    label: w.actor,
    hint: w.actorHint,
    data: actorSuggestions(visit),
  };
  return [
    ...(application ? [] : [actor]),
    { kind: 'email', name: 'contact', label: w.contact, hint: w.contactHint, optional: true },
    ...siret,
  ];
}

function pageOf(visit: Visit, applying: Applying): ActPage {
  const { lang } = visit;
  const w = inLang(all, lang);
  const { call, application, organisationId, filling, closed } = applying;
  const isDraft = !application || application.state === 'draft';
  const isCorrection = application !== null && isInPlay(application);
  const save = (label: string, value: string): Button => ({ label, kind: 'secondary', name: 'act', value });
  const own =
    application && !isDraft ? [{ path: applicationPath(call, application.id), label: application.name }] : [];
  const hasFileQuestion = filling.questionnaire.items.some(isFile);
  return {
    kicker: application?.name ?? call.title[lang],
    title: isCorrection ? w.correct : organisationId ? w.apply : w.fileFor,
    ...(isDraft && { lead: organisationId ? w.applyLead : w.fileForLead }),
    crumbs: callCrumbs(lang, call, ...own),
    notice: visit.url.searchParams.has('fait') && { kind: 'success', text: w.draftSaved },
    before: (
      <>
        <FillingNotices filling={filling} />
        {isDraft && !closed && <p>{worded(all.deadline, { day: call.closesOn }, lang)}</p>}
      </>
    ),
    closed: closed && applicationRefusals[closed][lang],
    hidden: {
      callVersion: String(applying.version),
      ...(application ? { dossier: application.id } : { pour: organisationId ?? call.owner.id }),
    },
    values: filling.values,
    saved: filling.saved,
    questions: [...identityQuestions(visit, applying), fillingQuestion(filling)],
    button: [
      { label: isCorrection ? w.saveCorrection : w.submit },
      ...(isDraft ? [save(w.saveDraft, 'save')] : []),
      ...(isDraft && !hasFileQuestion ? [save(w.saveAndAttach, 'attach')] : []),
    ],
    after: application && isDraft && (
      <deleteForm.Form visit={visit} thing={{ call, application, isAuthor: true, isTeam: false }} />
    ),
  };
}

/** /places/:slug/candidature */
export const applyForm: ActScreens = actScreens<Applying, string, string>({
  refusals: applicationRefusals,
  load,
  reloads: true,
  revise: ({ filling }) => filling.revision,
  page: pageOf,
  act: async (visit, applying, sent) => {
    const { call } = applying;
    const [act = '', question] = sent.form.text('act').split(' ');
    const isSaving = act === 'save' || act === 'attach';
    const done = await (isSaving ? saveDraft : fileApplication)(actionContextOf(visit), applying, sent);
    if (!done.ok) return done;
    const { id } = done.value;
    if (act === 'attach')
      return ok(`${filesPath(call, id)}${question ? `&${new URLSearchParams({ question })}` : ''}`);
    return ok(
      isSaving
        ? `${applyPath(call)}?dossier=${id}&fait=brouillon`
        : `${applicationPath(call, id)}?fait=depot`,
    );
  },
  next: (path) => path,
});
