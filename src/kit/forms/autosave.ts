// Stores a draft while it is typed. See "Drafts" in docs/reference/forms.md.

import type { Said } from '../base/i18n.ts';
import { newId } from '../base/ids.ts';
import { type Result, refuse } from '../base/result.ts';
import { formatHour } from '../dates/instant.ts';
import { json } from '../http/answers.ts';
import type { Form } from '../http/form.ts';
import { Stop } from '../http/stop.ts';
import type { Visit } from '../http/visit.ts';
import { autosaveWords } from './autosave.messages.ts';
import { type AutosaveAnswer, autosaveField, type BackgroundRefusal } from './background.ts';
import { codeOf, type FormRefusal, faultsOf } from './faults.ts';
import { beginEdit, EditedMeanwhile } from './form-edits.ts';
import { asTexts, type FormSpec } from './form-spec.ts';
import { conflictOf, versionField, versionOf } from './form-version.ts';
import { ownUnanswered, unansweredField, wholeTexts } from './last-save.ts';
import { fieldsOf, type Question } from './questions.tsx';
import { overlongAnswers, typedTexts } from './typed-answers.ts';

type Texts = Readonly<Record<string, string>>;

export interface Autosaved extends Partial<Omit<AutosaveAnswer, 'hour' | 'unsaved'>> {
  /** What the form would now show, by field. A text that differs from it stays marked as not saved. */
  readonly stored: Texts;
}

export interface Autosave<Thing> {
  /** False once the record is no draft. The form then only warns before it is left. */
  isOn?(thing: Thing): boolean;
  /** For a record with its own version numbers: their hidden fields, as they are stored now. */
  versions?(thing: Thing): Texts;
  /** With `versions`: a `STALE` save is answered with the stored texts, which the browser merges with its own. */
  readonly merges?: boolean;
  /**
   * Stores the posted texts, which nothing has checked. It must not file, submit or mail. An action with its own version number
   * refuses with `STALE`, and gives the next number in `hidden`.
   */
  save(visit: Visit, thing: Thing, typed: Texts): Promise<Result<Autosaved, FormRefusal<string>>>;
}

interface Draft<Thing> {
  readonly autosave?: Autosave<Thing> | undefined;
  readonly refusals: Readonly<Record<string, Said>>;
  load(visit: Visit): Thing | Promise<Thing>;
  form(visit: Visit, thing: Thing): FormSpec;
}

export function isAutosave(posted: Form): boolean {
  return posted.text(autosaveField) !== '';
}

export function autosaves<Thing>({ autosave }: Pick<Draft<Thing>, 'autosave'>, thing: Thing): boolean {
  return autosave !== undefined && (autosave.isOn?.(thing) ?? true);
}

export function refusedInBackground(message: string, status: number): Response {
  return json({ message } satisfies BackgroundRefusal, status);
}

export function autosaveConflict({ lang }: Visit): Response {
  return refusedInBackground(autosaveWords.conflict[lang], 409);
}

export function autosaveDone(
  visit: Visit,
  { hidden = {}, unsaved = [], warning, address, progress }: Partial<AutosaveAnswer>,
): Response {
  const hour = formatHour(visit.ctx.now(), visit.lang);
  const answer: AutosaveAnswer = {
    hour,
    hidden,
    unsaved,
    warning,
    address: address && visit.href(address),
    progress,
  };
  return json(answer);
}

/** The form's action never runs. */
export async function answerAutosave<Thing>(
  draft: Draft<Thing>,
  visit: Visit,
  loaded: Thing,
  posted: Form,
): Promise<Response> {
  const { autosave } = draft;
  if (!autosave) throw new Stop('BODY_UNREADABLE');
  if (posted.text(versionField) === '' && !draft.form(visit, loaded).saved) {
    const answer = await save(draft, autosave, visit, loaded, posted);
    if (posted.text(unansweredField) === '') return answer;
    // The page's earlier save may have been stored between the reading and the writing.
    const { unsaved }: Partial<AutosaveAnswer> = await answer.clone().json();
    return unsaved?.length === 0 ? answer : save(draft, autosave, visit, await draft.load(visit), posted);
  }
  // With a key of its own: a duplicated tab has the form's key, and would skip the version check.
  const { ctx } = await beginEdit(visit, newId(visit.ctx.now()));
  try {
    return await save(draft, autosave, { ...visit, ctx }, await draft.load(visit), posted);
  } catch (error) {
    if (error instanceof EditedMeanwhile) return answerAutosave(draft, visit, loaded, posted);
    throw error;
  }
}

async function save<Thing>(
  draft: Draft<Thing>,
  autosave: Autosave<Thing>,
  visit: Visit,
  thing: Thing,
  posted: Form,
): Promise<Response> {
  const { lang } = visit;
  if (!autosaves(draft, thing)) return refusedInBackground(autosaveWords.noLongerDraft[lang], 409);
  const spec = draft.form(visit, thing);
  const fields = fieldsOf(spec.questions, lang);
  const names = fields.map((one) => one.name);
  const saved = asTexts(spec.saved);
  const held = spec.saved ? saved : asTexts(spec.values);
  const whole = wholeTexts(typedTexts(posted, fields), held);
  if (!whole) return autosaveConflict(visit);
  const own = ownUnanswered(names, whole, held);
  const followsOwnSave = own.length > 0 && names.every((name) => own.includes(name) || !held[name]);
  const typed = { ...whole, ...(followsOwnSave && autosave.versions?.(thing)) };
  const version = posted.text(versionField) || (spec.saved ? versionOf(names, {}) : '');
  const conflict =
    spec.saved && conflictOf(names, { version: `${version}.${versionOf(own, saved)}`, saved, typed });
  const taken = new Set(conflict?.taken);
  // Answers that are gone may mean that the draft was filed or deleted: it is not started again unasked.
  if (conflict && (conflict.disputed.length > 0 || conflict.taken.some((name) => !saved[name])))
    return autosaveConflict(visit);
  const overlong = overlongAnswers(typed, fields, spec);
  const done =
    overlong.length > 0 ? refuse(...overlong) : await autosave.save(visit, thing, conflict?.merged ?? typed);
  if (!done.ok) {
    if (done.refusals.map(codeOf).includes('STALE')) return answerStale(draft, visit);
    const faults = faultsOf(done.refusals, draft.refusals, { lang, fields, values: typed });
    return refusedInBackground(faults.map((one) => one.code).join(' '), 422);
  }
  const { stored, hidden, warning, ...others } = done.value;
  // The page still shows its own text in the fields that somebody else changed.
  const shown = { ...stored, ...Object.fromEntries([...taken].map((name) => [name, typed[name] ?? ''])) };
  return autosaveDone(visit, {
    ...others,
    hidden: { ...hidden, ...(version && { [versionField]: versionOf(names, shown) }) },
    unsaved: fields.filter((one) => isLeftOut(one, typed, shown)).map((one) => one.name),
    warning: warning ?? (conflict ? autosaveWords.othersKept[lang] : undefined),
  });
}

async function answerStale<Thing>(draft: Draft<Thing>, visit: Visit): Promise<Response> {
  if (!draft.autosave?.merges || !draft.autosave.versions) return autosaveConflict(visit);
  const thing = await draft.load(visit);
  const theirs = {
    texts: asTexts(draft.form(visit, thing).values),
    versions: draft.autosave.versions(thing),
  };
  return json({ message: autosaveWords.conflict[visit.lang], theirs } satisfies BackgroundRefusal, 409);
}

/** A tick or a choice that drafts never hold, such as a declaration on honour, is no typing to lose. */
function isLeftOut({ kind, name }: Question, typed: Texts, stored: Texts): boolean {
  if (!(name in stored) && kind !== 'text' && kind !== 'long') return false;
  const plain = (texts: Texts): string => (texts[name] ?? '').trim().toLowerCase();
  return plain(typed) !== plain(stored);
}
