import type { VNode } from 'preact';
import type { Lang, Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import type { Result } from '../base/result.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import { type FileFields, isMultipart } from '../files/multipart.ts';
import { readPdfFault } from '../files/pdf-fault.ts';
import { json, redirect } from '../http/answers.ts';
import { backgroundHeader } from '../http/background-header.ts';
import { type Form, type FormState, formOf, withStoredTexts } from '../http/form.ts';
import { markSaved, replaceConfirmation } from '../http/just-saved.ts';
import { retrySentence, secondsUntil } from '../http/retry.ts';
import { Stop } from '../http/stop.ts';
import { noteTypedTexts } from '../http/unsent/after-post.ts';
import { sameProcessCookie } from '../http/unsent/kept-forms.ts';
import type { Screen, Visit } from '../http/visit.ts';
import { uploadArrived } from '../jobs/progress.ts';
import { readUploadWithPapers } from '../pdf/photographed-paper.ts';
import { UnknownEncoding } from '../tables/decode-text.ts';
import { type Autosave, answerAutosave, autosaves, isAutosave, refusedInBackground } from './autosave.ts';
import { askEncoding } from './encoding/question.tsx';
import { codeOf, conflictFaults, type FormRefusal, faultsOf, retryAtOf } from './faults.ts';
import { beginEdit, EditedMeanwhile } from './form-edits.ts';
import type { FieldRefusal } from './form-reader.ts';
import { asTexts, type FormLook, type FormSpec } from './form-spec.ts';
import { conflictOf, versionField, versionOf } from './form-version.ts';
import { FormView } from './form-view.tsx';
import { hasUnreportedChange, isConflictCode } from './hidden-version.ts';
import { idempotencyKey } from './idempotency-key.tsx';
import { type FilesByField, keepPictures, keptPicture, recallEncoding, takeSecret } from './kept-pictures.ts';
import type { Mails } from './mailed.ts';
import { formWords } from './messages.ts';
import { withRefusedForm } from './page-forms.tsx';
import { fieldsOf, type Question } from './questions.tsx';
import {
  ambiguousAnswers,
  overlongAnswers,
  statedLimit,
  typedTexts,
  withStandardDates,
} from './typed-answers.ts';
import { uploadedForms } from './uploaded-form.ts';

const faultsShownMax = 1000;

/** A form as an action receives it. `once` is the idempotency key. */
export interface Sent {
  readonly form: Form;
  readonly files: readonly IncomingFile[];
  /** The files of `otherFileFields`, by field. */
  readonly otherFiles?: ReadonlyMap<string, readonly IncomingFile[]>;
  readonly once: string;
}

/** A posted form with other answers or more fields, such as a row that was asked for. */
export interface Revision {
  readonly form: Form;
  /** It comes back as it is, without faults, and its action does not run. */
  readonly isRedrawn: boolean;
}

/** What happens when a form is sent. */
export interface FormHandling<Thing, Code extends string, Done> {
  /** Throws `Stop` for whoever may not; runs before a byte of an upload is read. */
  load(visit: Visit): Thing | Promise<Thing>;
  act(
    visit: Visit,
    thing: Thing,
    sent: Sent,
  ): Promise<Result<Done, FormRefusal<NoInfer<Code> | FieldRefusal>>>;
  readonly refusals: Readonly<Record<Code, Said>>;
  /** Whom the action mails. It is said above the buttons. */
  readonly mails?: Mails<[Visit, NoInfer<Thing>]> | undefined;
  /** The field beside which a refusal with this code is shown, for an action that names none. */
  readonly faultFields?: Readonly<Record<string, string>>;
  /** Where to go once it is done, or the answer itself; back, unless said. */
  next?(done: Done, visit: Visit, thing: Thing): string | Response | Promise<string | Response>;
  /** Headers of the redirection, such as a cookie. */
  headers?(visit: Visit, done: Done): Record<string, string>;
  /** The status of a refusal with this code, where it is not 422. */
  readonly statuses?: Readonly<Record<string, number>>;
  /** Runs `load` again after a refusal, for a form that must then carry the record's latest version number. */
  readonly reloads?: boolean;
  /** The action compares a hidden version under its own lock. `saved` then only merges a refused form, and a save costs no query. */
  readonly checksVersion?: boolean;
  /** Replaces the posted form before anything else reads it. An upload's `load` runs again first, with its texts in `uploadedForms`. */
  readonly revise?: ((thing: Thing) => Revision | null) | undefined;
  /** The form is a draft, which is stored while it is typed. */
  readonly autosave?: Autosave<Thing> | undefined;
  /** What the file question takes. Its route is then an `upload`. */
  readonly files?: FileFields[string];
  /** The name of the file question; `files` unless said. */
  readonly fileField?: string;
  /** It can also be posted without `multipart/form-data`, as it was before it took files. Its route's `upload` is `optional`. */
  readonly takesPlainPost?: boolean;
  /** More file questions, which take the same files. */
  readonly otherFileFields?: ((thing: Thing, visit: Visit) => readonly string[]) | undefined;
}

export interface FormDeclaration<Thing, Code extends string, Done> extends FormHandling<Thing, Code, Done> {
  form(visit: Visit, thing: Thing): FormSpec;
  /** The page to return to, also when the form is sent twice. */
  back(visit: Visit, thing: Thing): string;
}

/** Draws the page that holds the form. */
type Draw<Thing> = (visit: Visit, thing: Thing) => Response | Promise<Response>;

export interface DeclaredForm<Thing> {
  /** The form's markup, for any page, as many times as it has rows. */
  Form(props: { readonly visit: Visit; readonly thing: Thing } & Partial<FormLook>): VNode;
  /** The POST handler. A refusal draws `page` again, with the faults on top and all that was typed in this form. */
  postOn(page: Draw<Thing>): Screen;
  /** The same for a second route, an upload, to which a button sends the whole form with its files. */
  postWithFilesOn(page: Draw<Thing>, files: FileFields[string]): Screen;
}

/** A form of a page that has several, or other content. For a page that is one form, see `actScreens`. */
export function declareForm<Thing, Code extends string, Done>(
  declaration: FormDeclaration<Thing, Code, Done>,
): DeclaredForm<Thing> {
  const { mails } = declaration;
  return {
    Form: ({ visit, thing, ...look }) => (
      <FormView
        visit={visit}
        declaration={declaration}
        spec={{
          mails: typeof mails === 'function' ? () => mails(visit, thing) : mails,
          ...declaration.form(visit, thing),
          ...look,
        }}
        upload={declaration.files !== undefined}
        autosave={autosaves(declaration, thing)}
      />
    ),
    postOn: (page) => postHandler(declaration, page, declaration.files),
    postWithFilesOn: (page, files) => postHandler(declaration, page, files),
  };
}

function postHandler<Thing, Done>(
  declaration: FormDeclaration<Thing, string, Done>,
  page: Draw<Thing>,
  limits: FileFields[string] | undefined,
): Screen {
  return async (visit) => {
    const files = declaration.takesPlainPost && !isMultipart(visit.request) ? undefined : limits;
    if (files) uploadedForms.set(visit.request, null);
    const thing = await declaration.load(visit);
    const submission = { declaration, page, visit, thing };
    const revision = !files && declaration.revise?.(thing);
    if (revision) return answerRevised({ ...submission, posted: await visit.form() }, revision, []);
    if (!files) return answer({ ...submission, posted: await visit.form() }, []);
    return receiveUpload(submission, files);
  };
}

/** A file field that is left empty takes the picture that was kept for it, if its box is ticked. */
async function receiveUpload<Thing, Done>(
  submission: Omit<Submission<Thing, Done>, 'posted'>,
  files: FileFields[string],
): Promise<Response> {
  const { declaration, visit, thing } = submission;
  const { fileField = 'files' } = declaration;
  const texts = new URLSearchParams();
  const others = declaration.otherFileFields?.(thing, visit) ?? [];
  const fields = Object.fromEntries([fileField, ...others].map((name) => [name, files]));
  const read = await readUploadWithPapers(visit.request, fields, texts);
  const secrets = new Map(Object.keys(fields).map((name) => [name, takeSecret(texts, name)]));
  const kept = secrets.get(fileField);
  if (kept && read.ok && read.value.files(fileField).length === 0) recallEncoding(visit, kept, texts);
  const posted = formOf(texts, visit.lang);
  if (!read.ok) {
    const asked = fieldsOf(declaration.form(visit, thing).questions, visit.lang);
    const refusals = read.refusals.map((one) => {
      const cut = asked.find(({ name }) => name === one.cutField);
      return cut ? { field: cut.name, code: 'TOO_LONG', text: String(statedLimit(cut)) } : one;
    });
    return refuse({ ...submission, posted }, refusals, posted);
  }
  const uploads = new Map(Object.keys(fields).map((name) => [name, read.value.files(name)]));
  try {
    const gone: FormRefusal<string>[] = [];
    for (const [field, secret] of secrets) {
      if (!secret || read.value.files(field).length > 0 || isAutosave(posted)) continue;
      const picture = await keptPicture(visit, secret, files);
      if (picture) uploads.set(field, [picture]);
      else gone.push({ field, code: 'PICTURE_GONE', sentence: formWords.pictureGone[visit.lang] });
    }
    const otherFiles = new Map(others.map((name) => [name, uploads.get(name) ?? []]));
    const singleFiles = (files.maxCount ?? 1) === 1 ? uploads : undefined;
    const received = { ...submission, posted, otherFiles, singleFiles };
    if (gone.length > 0) return await refuse(received, gone, posted);
    const sent = uploads.get(fileField) ?? [];
    const bytes = sent.reduce((sum, file) => sum + file.size, 0);
    await uploadArrived(visit.ctx, posted, bytes);
    return await withPdfWarning(visit, await answerUpload(received, sent), [...uploads.values()].flat());
  } finally {
    await Promise.all([...uploads.values()].flat().map((file) => file.discard()));
  }
}

/** The page that follows an accepted upload says that one of its PDFs may not open. */
async function withPdfWarning(
  visit: Visit,
  response: Response,
  files: readonly IncomingFile[],
): Promise<Response> {
  if (response.status !== 303) return response;
  for (const file of files.filter(({ type }) => type === 'pdf')) {
    const { fault } = await readPdfFault(await file.open());
    if (fault) return replaceConfirmation(visit, response, fault);
  }
  return response;
}

function isInBackground({ request }: Visit): boolean {
  return request.headers.has(backgroundHeader);
}

/** One address for several forms, told apart by a field. The key `''` takes any other value. */
export function byField(name: string, screens: Readonly<Record<string, Screen>>): Screen {
  return async (visit) => {
    const value = (await visit.form()).text(name);
    const screen = screens[Object.hasOwn(screens, value) ? value : ''];
    if (!screen) throw new Stop('BODY_UNREADABLE');
    return screen(visit);
  };
}

interface Submission<Thing, Done> {
  readonly declaration: FormDeclaration<Thing, string, Done>;
  readonly page: Draw<Thing>;
  readonly visit: Visit;
  readonly thing: Thing;
  readonly posted: Form;
  readonly otherFiles?: Sent['otherFiles'];
  /** What was sent, if each field takes one file. */
  readonly singleFiles?: FilesByField | undefined;
}

async function answerUpload<Thing, Done>(
  submission: Submission<Thing, Done>,
  files: readonly IncomingFile[],
): Promise<Response> {
  const { declaration, visit, posted } = submission;
  if (!declaration.revise) return answer(submission, files);
  uploadedForms.set(visit.request, posted);
  const current = { ...submission, thing: await declaration.load(visit) };
  const revision = declaration.revise(current.thing);
  return revision ? answerRevised(current, revision, files) : answer(current, files);
}

function answerRevised<Thing, Done>(
  original: Submission<Thing, Done>,
  { form, isRedrawn }: Revision,
  files: readonly IncomingFile[],
): Promise<Response> {
  const { declaration, visit, thing, posted } = original;
  const spec = declaration.form(visit, thing);
  const fields = fieldsOf(spec.questions, visit.lang);
  // The version must know a new field as blank, or what is typed in it would look like undoing somebody's change.
  const added = fields
    .map((one) => one.name)
    .filter((name) => name in form.values && !(name in posted.values));
  const version = posted.text(versionField);
  const revised =
    version && added.length > 0 ? withField(form, versionField, `${version}.${versionOf(added, {})}`) : form;
  const submission = { ...original, posted: revised };
  if (!isRedrawn) return answer(submission, files);
  if (holdsText(revised, fields)) noteTypedTexts(visit);
  return drawAgain(submission, spec, { values: typedTexts(revised, fields), faults: [] }, 200);
}

function holdsText(form: Form, fields: readonly Question[]): boolean {
  return fields.some(
    ({ kind, name }) => ['text', 'long', 'amount', 'number'].includes(kind) && form.text(name) !== '',
  );
}

function withField(form: Form, name: string, text: string): Form {
  return {
    values: { ...form.values, [name]: text },
    text: (asked) => (asked === name ? text : form.text(asked)),
    all: (asked) => (asked === name ? [text] : form.all(asked)),
  };
}

async function answer<Thing, Done>(
  submission: Submission<Thing, Done>,
  files: readonly IncomingFile[],
): Promise<Response> {
  const { declaration, visit, posted, otherFiles } = submission;
  if (isAutosave(posted)) return answerAutosave(declaration, visit, submission.thing, posted);
  const { lang } = visit;
  // Actions append a hash to the key, and the journal stores 200 characters.
  const key = idempotencyKey(visit, posted.text('once'));
  const once = key.length > 100 ? sha256(key) : key;
  const version = posted.text(versionField);
  const isEdit =
    !declaration.checksVersion && (version !== '' || declaration.form(visit, submission.thing).saved);
  const edit = isEdit ? await beginEdit(visit, once) : null;
  const thing = edit ? await declaration.load(visit) : submission.thing;
  const current = { ...submission, thing };
  const spec = declaration.form(visit, thing);
  const fields = fieldsOf(spec.questions, lang);
  const isDraft = autosaves(declaration, thing);
  // A draft holds texts that nothing has checked.
  const form = withStoredTexts(withStandardDates(posted, fields, lang), isDraft ? {} : asTexts(spec.saved));
  if (files.length === 0 && holdsText(form, fields)) noteTypedTexts(visit);
  const merged = edit && !edit.followsOwnEdit && mergedWithSaved(spec, form, version, lang);
  if (merged) return drawAgain(current, spec, merged, 409);
  const unfit = [
    ...overlongAnswers(form.values, fields, spec),
    ...ambiguousAnswers(form, fields, { lang, isDraft, shown: { ...spec.values, ...spec.saved } }),
  ];
  if (unfit.length > 0) {
    const others = await refusalsBeforeWrite(current, { form, files, otherFiles, once });
    const named = new Set(others.map((one) => (typeof one === 'string' ? null : one.field)));
    return refuse(current, [...unfit.filter((one) => !named.has(one.field)), ...others], form);
  }
  let done: Awaited<ReturnType<typeof declaration.act>>;
  try {
    done = await declaration.act(edit ? { ...visit, ctx: edit.ctx } : visit, thing, {
      form,
      files,
      otherFiles,
      once,
    });
  } catch (error) {
    if (error instanceof EditedMeanwhile) return answer(submission, files);
    if (!(error instanceof UnknownEncoding)) throw error;
    const [file] = files;
    return askEncoding(visit, error, {
      posted,
      upload: file && { field: declaration.fileField ?? 'files', file },
    });
  }
  if (!done.ok) {
    const latest = declaration.reloads ? await declaration.load(visit) : thing;
    return refuse({ ...current, thing: latest }, done.refusals, form);
  }
  if (isInBackground(visit)) return json({});
  const next = (await declaration.next?.(done.value, visit, thing)) ?? declaration.back(visit, thing);
  if (typeof next !== 'string') return next;
  const redirection = redirect(visit, next, declaration.headers?.(visit, done.value));
  if (spec.saved) return markSaved(visit, redirection);
  // An automatic save may have left the button nothing to write.
  return autosaves(declaration, thing) ? markSaved(visit, redirection, 'recorded') : redirection;
}

/** Runs the action up to its first write, so that a form that is already refused names its other faults too. */
async function refusalsBeforeWrite<Thing, Done>(
  { declaration, visit }: Submission<Thing, Done>,
  sent: Parameters<Submission<Thing, Done>['declaration']['act']>[2],
): Promise<readonly FormRefusal<string>[]> {
  const stopped = new Error('the form is already refused');
  const guarded = { ...visit, ctx: { ...visit.ctx, beforeWrite: () => Promise.reject(stopped) } };
  try {
    // Loaded again, since an action may take its context from what was loaded.
    const done = await declaration.act(guarded, await declaration.load(guarded), sent);
    return done.ok ? [] : done.refusals;
  } catch (error) {
    if (error === stopped) return [];
    throw error;
  }
}

/** The form's fields. A label that several of them share is preceded by that of its group. */
function distinctlyLabelled(questions: readonly Question[], lang: Lang): Question[] {
  const byLabel = Map.groupBy(fieldsOf(questions, lang), (one) => one.label);
  return questions.flatMap((question) =>
    fieldsOf([question], lang).map((field) =>
      question.kind === 'group' && byLabel.get(field.label)?.length !== 1
        ? { ...field, label: `${question.label}, ${field.label}` }
        : field,
    ),
  );
}

/** The form with the other person's changes, and what they are. Null when saving it undoes none. A post without a version saw a blank form. */
function mergedWithSaved(spec: FormSpec, form: Form, version: string, lang: Lang): FormState | null {
  if (!spec.saved) return null;
  const saved = asTexts(spec.saved);
  const fields = distinctlyLabelled(spec.questions ?? [], lang);
  const names = fields.map((one) => one.name);
  const typed = typedTexts(form, fields);
  const conflict = conflictOf(names, { version: version || versionOf(names, {}), saved, typed });
  if (!conflict) return null;
  const title = {
    field: null,
    code: (version ? formWords.changedMeanwhile : formWords.versionMissing)[lang],
  };
  return {
    values: conflict.merged,
    faults: [title, ...conflictFaults(conflict, { lang, fields, values: saved })],
  };
}

async function refuse<Thing, Done>(
  submission: Submission<Thing, Done>,
  refusals: readonly FormRefusal<string>[],
  form: Form,
): Promise<Response> {
  const { declaration, visit, thing, posted } = submission;
  const codes = refusals.map(codeOf);
  if (codes.includes('ALREADY_DONE'))
    return isInBackground(visit) ? json({}) : redirect(visit, declaration.back(visit, thing));
  const spec = declaration.form(visit, thing);
  const fields = fieldsOf(spec.questions, visit.lang);
  const values = typedTexts(form, fields);
  const placed = refusals.slice(0, faultsShownMax).map((one) => {
    const refusal = typeof one === 'string' ? { code: one, field: null } : one;
    return { ...refusal, field: refusal.field ?? declaration.faultFields?.[refusal.code] };
  });
  const faults = faultsOf(placed, declaration.refusals, { lang: visit.lang, fields, values });
  // Saving tidies what was typed: a merge would show the person's own text as a colleague's.
  const merged =
    declaration.checksVersion &&
    posted.text(versionField) !== '' &&
    !codes.includes('SAVED_ONLY') &&
    mergedWithSaved(spec, form, posted.text(versionField), visit.lang);
  if (merged) {
    const others = faults.filter((_, rank) => !isConflictCode(codes[rank] ?? ''));
    const state = { ...merged, faults: [...merged.faults, ...others] };
    return drawAgain(submission, spec, state, 409, ['CHANGED_MEANWHILE', ...codes]);
  }
  const retryAt = retryAtOf(refusals);
  if (retryAt) return askToWait(submission, spec, { values, faults }, retryAt, codes);
  const status = codes.map((code) => declaration.statuses?.[code]).find(Boolean) ?? 422;
  return drawAgain(submission, spec, { values, faults }, status, codes);
}

/** The form as it was typed, with the time after which it can be sent again. */
async function askToWait<Thing, Done>(
  submission: Submission<Thing, Done>,
  spec: FormSpec,
  state: FormState,
  retryAt: Date,
  codes: readonly string[],
): Promise<Response> {
  const { ctx, lang } = submission.visit;
  const seconds = secondsUntil(retryAt, ctx.now());
  const faults = state.faults.map((one) => ({ ...one, code: `${one.code} ${retrySentence(seconds, lang)}` }));
  const response = await drawAgain(submission, spec, { ...state, faults }, 429, codes);
  response.headers.set('retry-after', String(seconds));
  return response;
}

async function drawAgain<Thing, Done>(
  { declaration, page, visit, thing, posted, singleFiles }: Submission<Thing, Done>,
  spec: FormSpec,
  state: FormState,
  status: number,
  codes: readonly string[] = [],
): Promise<Response> {
  if (isInBackground(visit))
    return refusedInBackground(state.faults.map((one) => one.code).join(' '), status);
  const refused = { declaration, spec, state, codes, mustWait: status === 429 };
  if (hasUnreportedChange(spec, posted, codes)) {
    const warning = { field: null, code: formWords.changedSinceOpened[visit.lang] };
    refused.state = { ...state, faults: [warning, ...state.faults] };
    refused.codes = ['CHANGED_MEANWHILE', ...codes];
  }
  const pictures = singleFiles
    ? await keepPictures(visit, acceptedFileFields(spec, state, visit.lang), singleFiles)
    : [];
  refused.state = { ...refused.state, pictures };
  const drawn = await withRefusedForm(visit, refused, () => page(visit, thing));
  if (drawn.status !== 200) return drawn;
  const response = new Response(drawn.body, { status, headers: drawn.headers });
  if (pictures.length > 0) response.headers.append('set-cookie', sameProcessCookie(visit));
  return response;
}

function acceptedFileFields({ questions }: FormSpec, { faults }: FormState, lang: Lang): string[] {
  return fieldsOf(questions, lang)
    .filter(({ kind, name }) => kind === 'files' && !faults.some((one) => one.field === name))
    .map(({ name }) => name);
}
