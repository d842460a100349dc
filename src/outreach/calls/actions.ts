import { sql } from 'kysely';
import { closingSentence, hasClosed, versionMail } from '#intake/public.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { insertRow, updateRow } from '#kit/fields/sql.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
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

/** Runs the manager's change on the call as it is under its lock, once for this idempotency key. `work` answers the events to record. */
export function changeCall(
  { ctx, viewer }: ActionContext,
  call: PlaceCall,
  key: string,
  work: (tx: Tx, call: CallWithQuestions) => Done<Events>,
): Done {
  if (!manages(viewer, call)) throw new Stop('NOT_FOUND');
  return runAction<Events, Objection, CallWithQuestions>(ctx, {
    allowed: those(outreachPermissions, 'call.manage'),
    once: key,
    lock: async (tx) => found(await lockCall(tx, call.id)),
    work,
    events: (events) => events,
  });
}

export type Reward = Pick<CallDetails, 'prize' | 'mission'>;
export type NewCall = Omit<CallDetails, keyof Reward> & { readonly reward: Reward };

function columnsOf({
  title,
  text,
  opensOn,
  closesOn,
  closesAt,
  allowsFounders,
  places,
  reward,
}: NewCall): Record<string, unknown> {
  return {
    ...reward,
    places,
    title: JSON.stringify(title),
    text: JSON.stringify(text),
    opens_on: opensOn,
    closes_on: closesOn,
    ...(closesAt !== undefined && { closes_at: closesAt }),
    ...(allowsFounders !== undefined && { allows_founders: allowsFounders }),
  };
}

/** Creates a draft, and answers its slug. */
export function createCall(
  { ctx, viewer }: ActionContext,
  {
    owner,
    id = newId(ctx.now()),
    questionnaire = emptyQuestionnaire,
    startingGrid,
  }: Pick<PlaceCall, 'owner' | 'startingGrid'> & { id?: string; questionnaire?: Questionnaire },
  { values: details, key }: Submitted<NewCall>,
): Done<string> {
  if (!manages(viewer, { owner })) throw new Stop('NOT_FOUND');
  return runAction<string, Objection>(ctx, {
    allowed: those(outreachPermissions, 'call.manage'),
    once: key,
    work: async (tx) => {
      const slug = await freeSlug(tx, details.title.fr);
      const own = { id, slug, owner_id: owner.id, working_copy: JSON.stringify(questionnaire) };
      const grid = startingGrid ? JSON.stringify(startingGrid) : null;
      await insertRow(tx, 'outreach.call', {
        ...columnsOf(details),
        ...own,
        starting_grid: grid,
        state: 'draft',
      });
      return ok(slug);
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
  { values: details, key }: Submitted<NewCall>,
  tellsOfPrize = false,
): Done {
  return changeCall(hand, loaded, key, async (tx, call) => {
    const applications = await concernedApplications({ db: readOnly(tx) }, call);
    const chosen = inState(applications, 'chosen').length;
    const faults: Objection[] = [];
    if (details.places < chosen)
      faults.push({ field: 'places', code: 'FEWER_THAN_CHOSEN', text: String(chosen) });
    if (call.resultsAt && (details.reward.prize !== call.prize || details.reward.mission !== call.mission))
      faults.push({ field: 'prize', code: 'RESULTS_ARE_PUBLIC' });
    if (faults.length > 0) return refuse(...faults);
    await updateRow(tx, 'outreach.call', call.id, columnsOf(details));
    const edited = { ...call, ...details.reward };
    if (tellsOfPrize && edited.mission !== call.mission && call.state === 'published')
      await mailApplicants(tx, hand, edited, applications, (_, lang) => callMails.newPrize[lang]);
    const undecided = applications.filter(({ state }) => state === 'draft' || state === 'filed');
    const { closesOn, closesAt = call.closesAt } = details;
    const isMoved = closesOn !== call.closesOn || closesAt !== call.closesAt;
    if (isMoved && call.state === 'published' && !call.resultsAt)
      await mailApplicants(tx, hand, edited, undecided, (_, lang) =>
        closesAt
          ? closingSentence({ closesOn, closesAt }, lang, hasClosed({ closesOn, closesAt }, hand.ctx.now()))
          : worded(callMails.newDate, { day: closesOn }, lang),
      );
    return ok([callEvent(call, 'edited')]);
  });
}

/** Changes the working copy, which applicants do not see. */
export function editQuestions(hand: ActionContext, loaded: PlaceCall, key: string, edit: Edit): Done {
  return changeCall(hand, loaded, key, async (tx, call) => {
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
export function publishQuestions(hand: ActionContext, loaded: PlaceCall, key: string, finish: Edit): Done {
  return changeCall(hand, loaded, key, async (tx, call) => {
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

export function publishCall(hand: ActionContext, loaded: PlaceCall, key: string, lang: Lang): Done {
  return changeCall(hand, loaded, key, async (tx, call) => {
    if (call.state !== 'draft') return refuse({ field: null, code: 'ALREADY_DONE' });
    if (hasClosed(call, hand.ctx.now()))
      return refuse({ field: null, code: 'CLOSED_ALREADY', day: call.closesOn });
    const questions = publishable(call.workingCopy, ownFields, lang);
    if (!questions.ok) return questions;
    await addVersion(tx, hand.ctx.now(), call, questions.value);
    await updateRow(tx, 'outreach.call', call.id, { state: 'published' });
    return ok([{ ...callEvent(call, 'published'), topic: callsTopic }]);
  });
}

export function deleteDraftCall(hand: ActionContext, loaded: PlaceCall, key: string): Done {
  return changeCall(hand, loaded, key, async (tx, call) => {
    if (call.state !== 'draft') return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    await sql`delete from outreach.call where id = ${call.id}`.execute(tx);
    return ok([callEvent(call, 'deleted')]);
  });
}
