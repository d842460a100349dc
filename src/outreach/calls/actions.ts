import { sql } from 'kysely';
import { versionMail } from '#intake/public.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { insertRow, updateRow } from '#kit/fields/sql.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { emptyQuestionnaire, type Questionnaire } from '#kit/questionnaire/definition.ts';
import { publishable } from '#kit/questionnaire/editor/edits.ts';
import { type Edit, fingerprintOf } from '#kit/questionnaire/editor/owner.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { inState } from './application.rules.ts';
import {
  type CallDetails,
  type CallWithQuestions,
  callSubject,
  callsTopic,
  manages,
  newCallSlug,
  type PlaceCall,
  placesMax,
  questionsOf,
} from './call.rules.ts';
import { mailApplicants } from './mail.actions.ts';
import { callMails, ownFields } from './messages.ts';
import { concernedApplications, lockCall } from './queries.ts';

export type Done<T = unknown> = Promise<Result<T, Objection>>;
type Events = readonly JournalEvent[];

export const callEvent = (call: Pick<PlaceCall, 'id'>, what: string): JournalEvent => ({
  event: `place_call.${what}`,
  subject: callSubject(call),
});

/** Runs the manager's change on the call as it is under its lock. `work` answers the events to record. */
export function changeCall(
  { ctx, viewer }: ActionContext,
  call: PlaceCall,
  sent: Sent,
  work: (tx: Tx, call: CallWithQuestions) => Done<Events>,
): Done {
  if (!manages(viewer, call)) throw new Stop('NOT_FOUND');
  return runAction<Events, Objection, CallWithQuestions>(ctx, {
    allowed: those(outreachPermissions, 'call.manage'),
    once: keyWithContent(sent),
    lock: async (tx) => found(await lockCall(tx, call.id)),
    work,
    events: (events) => events,
  });
}

/** The value of the form's `prize`: `list`, `cohort`, or `mission:` and a slug. */
export function prizeKey({ prize, mission }: Pick<CallDetails, 'prize' | 'mission'>): string {
  return mission ? `mission:${mission}` : prize;
}

function readDetails(read: FormReader<string>, offered: readonly string[]): CallDetails {
  const [title, text] = [read.said('title', 120), read.said('text', 20_000)];
  const [opensOn, closesOn] = [read.day('opensOn'), read.day('closesOn')];
  if (read.sound('opensOn') && closesOn < opensOn) read.object('closesOn', 'TOO_EARLY', { day: opensOn });
  const places = read.count('places', 1, placesMax);
  const [prize, mission = null] = read.choice('prize', offered).split(':');
  return { title, text, opensOn, closesOn, places, prize: prize as CallDetails['prize'], mission };
}

function columnsOf({ title, text, opensOn, closesOn, ...others }: CallDetails): Record<string, unknown> {
  return {
    ...others,
    title: JSON.stringify(title),
    text: JSON.stringify(text),
    opens_on: opensOn,
    closes_on: closesOn,
  };
}

/** Creates a draft, and answers its slug. `offered` are the prizes that this owner can give. */
export function createCall(
  { ctx, viewer }: ActionContext,
  {
    owner,
    offered,
    id = newId(ctx.now()),
    questionnaire = emptyQuestionnaire,
  }: Pick<PlaceCall, 'owner'> & { offered: readonly string[]; id?: string; questionnaire?: Questionnaire },
  sent: Sent,
): Done<string> {
  if (!manages(viewer, { owner })) throw new Stop('NOT_FOUND');
  const read = new FormReader<string>(sent.form);
  const details = readDetails(read, offered);
  return runAction<string, Objection>(ctx, {
    allowed: those(outreachPermissions, 'call.manage'),
    once: keyWithContent(sent),
    work: async (tx) => {
      const slug = read.result(await freeSlug(tx, details.title.fr));
      if (!slug.ok) return slug;
      const own = {
        id,
        slug: slug.value,
        owner_id: owner.id,
        working_copy: JSON.stringify(questionnaire),
      };
      await insertRow(tx, 'outreach.call', { ...columnsOf(details), ...own, state: 'draft' });
      return slug;
    },
    events: callEvent({ id }, 'drafted'),
    constraints: { call_slug: { field: null, code: 'CHANGED_MEANWHILE' } },
  });
}

/** Titles may repeat: refusing one would tell of another team's draft. */
async function freeSlug(tx: Tx, title: string): Promise<string> {
  const base = slugOf(title);
  const { rows } = await sql<{
    slug: string;
  }>`select slug from outreach.call where starts_with(slug, ${base})`.execute(tx);
  const taken = new Set([newCallSlug, ...rows.map((row) => row.slug)]);
  let slug = base;
  for (let number = 2; taken.has(slug); number++) slug = `${base}-${number}`;
  return slug;
}

/** Corrects or extends a call. Those who applied, or began to, are told of a new closing date. */
export function editCall(
  hand: ActionContext,
  loaded: PlaceCall,
  offered: readonly string[],
  sent: Sent,
): Done {
  return changeCall(hand, loaded, sent, async (tx, call) => {
    const read = new FormReader<string>(sent.form);
    const details = readDetails(read, offered);
    const applications = await concernedApplications({ db: readOnly(tx) }, call);
    const chosen = inState(applications, 'chosen').length;
    if (details.places < chosen) read.object('places', 'FEWER_THAN_CHOSEN', { text: String(chosen) });
    if (call.resultsAt && prizeKey(details) !== prizeKey(call)) read.object('prize', 'RESULTS_ARE_PUBLIC');
    const checked = read.result([callEvent(call, 'edited')]);
    if (!checked.ok) return checked;
    await updateRow(tx, 'outreach.call', call.id, columnsOf(details));
    const undecided = applications.filter(({ state }) => state === 'draft' || state === 'filed');
    if (details.closesOn !== call.closesOn && call.state === 'published' && !call.resultsAt)
      await mailApplicants(tx, hand, call, undecided, (_, lang) =>
        worded(callMails.newDate, { day: details.closesOn }, lang),
      );
    return checked;
  });
}

/** Changes the working copy, which applicants do not see. */
export function editQuestions(hand: ActionContext, loaded: PlaceCall, sent: Sent, edit: Edit): Done {
  return changeCall(hand, loaded, sent, async (tx, call) => {
    const edited = edit(call.workingCopy);
    if (!edited.ok) return edited;
    await updateRow(tx, 'outreach.call', call.id, { working_copy: JSON.stringify(edited.value) });
    return ok([callEvent(call, 'questionnaire_edited')]);
  });
}

async function addVersion(
  tx: Tx,
  at: Date,
  call: CallWithQuestions,
  questions: Questionnaire,
): Promise<number> {
  const [version, questionnaire] = [call.versions.length + 1, JSON.stringify(questions)];
  await insertRow(tx, 'outreach.call_version', { call_id: call.id, version, questionnaire, at });
  await updateRow(tx, 'outreach.call', call.id, { working_copy: questionnaire });
  return version;
}

/** Makes the working copy of a published call its next version. Drafts follow it, and their authors are told. */
export function publishQuestions(hand: ActionContext, loaded: PlaceCall, sent: Sent, finish: Edit): Done {
  return changeCall(hand, loaded, sent, async (tx, call) => {
    const finished = finish(call.workingCopy);
    if (!finished.ok) return finished;
    if (fingerprintOf(finished.value) === fingerprintOf(questionsOf(call)))
      return refuse({ field: null, code: 'NOTHING_CHANGED' });
    const version = await addVersion(tx, hand.ctx.now(), call, finished.value);
    const drafts = inState(await concernedApplications({ db: readOnly(tx) }, call), 'draft');
    const mail = versionMail({ version, closedOn: null, closesOn: null, reason: null });
    await mailApplicants(tx, hand, call, drafts, (_, lang) => mail[lang]);
    return ok([callEvent(call, 'questionnaire_published')]);
  });
}

export function publishCall(hand: ActionContext, loaded: PlaceCall, sent: Sent, lang: Lang): Done {
  return changeCall(hand, loaded, sent, async (tx, call) => {
    if (call.state !== 'draft') return refuse({ field: null, code: 'ALREADY_DONE' });
    if (call.closesOn < hand.today)
      return refuse({ field: null, code: 'CLOSED_ALREADY', day: call.closesOn });
    const questions = publishable(call.workingCopy, ownFields, lang);
    if (!questions.ok) return questions;
    await addVersion(tx, hand.ctx.now(), call, questions.value);
    await updateRow(tx, 'outreach.call', call.id, { state: 'published' });
    return ok([{ ...callEvent(call, 'published'), topic: callsTopic }]);
  });
}

export function deleteDraftCall(hand: ActionContext, loaded: PlaceCall, sent: Sent): Done {
  return changeCall(hand, loaded, sent, async (tx, call) => {
    if (call.state !== 'draft') return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    await sql`delete from outreach.call where id = ${call.id}`.execute(tx);
    return ok([callEvent(call, 'deleted')]);
  });
}
