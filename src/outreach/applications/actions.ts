// What is done to one application once it exists. Filing is in filing.actions.ts.
import {
  type AskedRequest,
  type Check,
  callMailSubject,
  missingText,
  type RequestDraft,
} from '#intake/public.ts';
import { mailTeams, recordCompleteness, requestWrites } from '#intake/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { lockJury } from '#jury/public.ts';
import { updateAssignments } from '#jury/writes.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { updateRow } from '#kit/fields/sql.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { OwnCorrection } from '#register/public.ts';
import { proposeOwnCorrection } from '#register/writes.ts';
import type { Done } from '../calls/actions.ts';
import { type Application, isUndecided } from '../calls/application.rules.ts';
import {
  applicationPath,
  applicationSubject,
  type CallWithQuestions,
  type PlaceCall,
} from '../calls/call.rules.ts';
import { aboutDecision, mailApplicants, wordedAbout } from '../calls/mail.actions.ts';
import { findApplication, lockCall } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { type AddActor, withAddedActors } from '../winners/actions.ts';
import type { Candidate } from '../winners/links.rules.ts';
import { updateSeats, updateSeatsAndTell } from '../winners/seats.actions.ts';
import { applicationMails } from './messages.ts';
import { juryCallOf, requestsOf } from './queries.ts';
import { asksCorrection, examines, isAuthor, placeRequests, stateOnLeaving, takesRequests } from './rules.ts';

const requests: ReturnType<typeof requestWrites> = requestWrites(placeRequests);

export interface Held {
  readonly call: CallWithQuestions;
  readonly application: Application;
}

type Events = readonly JournalEvent[];

export function applicationEvent({ id }: Pick<Application, 'id'>, what: string): JournalEvent {
  return { event: `place_application.${what}`, subject: applicationSubject(id) };
}

/** Runs a change on the application as it is under its call's lock, once for this idempotency key. `work` answers the events to record. */
export function changeApplication(
  { ctx, viewer }: ActionContext,
  by: 'author' | 'team' | 'either',
  seen: Held,
  key: string,
  work: (tx: Tx, held: Held) => Done<Events>,
): Done {
  const asAuthor = by !== 'team' && isAuthor(viewer, seen.call, seen.application);
  const asTeam =
    by !== 'author' && seen.application.state !== 'draft' && examines(viewer, seen.call, seen.application);
  if (!asAuthor && !asTeam) throw new Stop('NOT_FOUND');
  return runAction<Events, Objection, CallWithQuestions>(ctx, {
    allowed: those(outreachPermissions, 'call.file'),
    once: key,
    lock: async (tx) => found(await lockCall(tx, seen.call.id)),
    work: async (tx, call) =>
      work(tx, {
        call,
        application: found(await findApplication({ db: readOnly(tx) }, seen.application.id)),
      }),
    events: (events) => events,
  });
}

/** Sends these answers to the inbox of the company's territory, as filing from the company's account does. */
export function proposeAnswers(
  context: ActionContext,
  seen: Held,
  answers: OwnCorrection | null,
  key: string,
): Done {
  return changeApplication(context, 'author', seen, key, async (tx) =>
    ok(await proposeOwnCorrection(tx, answers, context.ctx.now())),
  );
}

/** Gives an application that comes into play its jurors, if the call has a jury. */
export async function assignToJury(
  tx: Tx,
  { ctx, publicUrl }: ActionContext,
  call: PlaceCall,
): Promise<void> {
  const at = ctx.now();
  const jury = await lockJury(tx, at, juryCallOf(call));
  if (jury) await updateAssignments(tx, { at, publicUrl }, jury);
}

/** Withdraws it before a decision, or gives up its place. The team may record either for a company that told it so. */
export function leaveCall(
  hand: ActionContext,
  seen: Held,
  { values, key }: Submitted<{ readonly becomes: string; readonly tell: boolean }>,
): Done {
  return changeApplication(hand, 'either', seen, key, async (tx, { call, application }) => {
    const [state, at] = [stateOnLeaving(application), hand.ctx.now()];
    // The person confirmed one of the two, which are not the same promise.
    if (state === null || state !== values.becomes) return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    await updateRow(tx, 'outreach.application', application.id, { state, changed_at: at });
    const [mail, named] = [applicationMails[state], { text: application.name }];
    await mailApplicants(tx, hand, call, [application], (_, lang) => wordedAbout(mail, named, lang));
    if (application.state === 'chosen' && !examines(hand.viewer, call, application)) {
      const team = { organisationIds: [call.owner.id], roles: outreachPermissions['call.manage'] };
      const about = {
        subject: callMailSubject('winnerLeft', call.title),
        path: applicationPath(call, application.id),
        publicUrl: hand.publicUrl,
      };
      await mailTeams(tx, at, { ...team, ...about }, mail, named);
    }
    return ok([
      applicationEvent(application, 'left'),
      ...(await updateSeatsAndTell(hand, tx, call, values.tell)),
    ]);
  });
}

/** Undoes a decision or a withdrawal, so that it can be decided again. */
export function reopenApplication(hand: ActionContext, seen: Held, key: string, tells = false): Done {
  return changeApplication(hand, 'team', seen, key, async (tx, { call, application }) => {
    if (call.state !== 'published') return refuse({ field: null, code: 'CALL_CANCELLED' });
    if (isUndecided(application)) return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    await updateRow(tx, 'outreach.application', application.id, {
      state: 'filed',
      reason: '',
      changed_at: hand.ctx.now(),
    });
    await assignToJury(tx, hand, call);
    await mailApplicants(
      tx,
      hand,
      call,
      [application],
      ({ name }, lang) => wordedAbout(applicationMails.reopened, { text: name }, lang),
      undefined,
      aboutDecision,
    );
    return ok([
      applicationEvent(application, 'reopened'),
      ...(await updateSeatsAndTell(hand, tx, call, tells)),
    ]);
  });
}

export interface NewLink {
  /** An organisation's id, `other` or `none`. */
  readonly link: string;
  /** With `other`, the organisation that was named. */
  readonly actor: Candidate | null;
  /** With `none`, as what to add the applicant to the register. */
  readonly kind: string | null;
}

export function linkApplication(
  outer: ActionContext,
  seen: Held,
  addActor: AddActor,
  { values: { link, actor, kind }, key }: Submitted<NewLink>,
): Done {
  if (!examines(outer.viewer, seen.call, seen.application)) throw new Stop('NOT_FOUND');
  return withAddedActors(outer, { addActor, applications: [seen.application] }, kind, (hand, added) =>
    changeApplication(hand, 'team', seen, key, async (tx, { call, application }) => {
      const actorId = link === 'none' ? (added.get(application.id) ?? null) : (actor?.id ?? link);
      await updateRow(tx, 'outreach.application', application.id, {
        actor_id: actorId,
        is_outside: actorId === null,
      });
      return ok([applicationEvent(application, 'linked'), ...(await updateSeats(hand.ctx, tx, call))]);
    }),
  );
}

async function storeRequest(
  tx: Tx,
  hand: ActionContext,
  { call, application }: Held,
  draft: RequestDraft,
): Promise<JournalEvent> {
  const { said, due } = draft;
  const request = { ...draft, item: null, about: null, clock: null };
  await requests.storeRequests(tx, hand.ctx.now(), hand.viewer, application.id, [request]);
  await mailApplicants(tx, hand, call, [application], (_, lang) =>
    [
      worded(applicationMails.asked, { text: said }, lang),
      due && worded(applicationMails.due, { day: due }, lang),
    ]
      .filter(Boolean)
      .join('\n'),
  );
  return applicationEvent(application, 'asked');
}

export function askApplicant(hand: ActionContext, seen: Held, draft: RequestDraft, key: string): Done {
  return changeApplication(hand, 'team', seen, key, async (tx, held) =>
    takesRequests(held.call, held.application)
      ? ok([await storeRequest(tx, hand, held, draft)])
      : refuse({ field: null, code: 'NOT_NOW' }),
  );
}

/** An incomplete application gets one request for all that it lacks. */
export function checkApplication(hand: ActionContext, seen: Held, check: Check, key: string): Done {
  return changeApplication(hand, 'team', seen, key, async (tx, held) => {
    if (!takesRequests(held.call, held.application)) return refuse({ field: null, code: 'NOT_NOW' });
    const checked = await recordCompleteness(
      tx,
      hand.ctx.now(),
      hand.viewer,
      held.application.id,
      check.outcome,
    );
    if (!check.missing) return ok([checked]);
    const draft = { reason: 'missing', said: missingText(check.missing), due: check.missing.due } as const;
    return ok([checked, await storeRequest(tx, hand, held, draft)]);
  });
}

/** A correction, or a new file, answers the open requests for one. */
export async function noteCorrection(
  tx: Tx,
  hand: ActionContext,
  asked: readonly AskedRequest[],
): Promise<void> {
  for (const { id, state, turns } of asked.filter(asksCorrection)) {
    if (state === 'answered' && turns.at(-1)?.kind === 'corrected') continue;
    await requests.addTurn(tx, hand.ctx.now(), hand.viewer, id, { kind: 'corrected', said: '' });
    await requests.turnRequest(tx, id, 'answered');
  }
}

async function openRequest(
  tx: Tx,
  { application }: Held,
  requestId: string,
): Promise<AskedRequest | undefined> {
  const all = await requestsOf({ db: readOnly(tx) }, application.id);
  return all.find(
    ({ id, state, reason }) => id === requestId && state !== 'resolved' && reason !== 'message',
  );
}

export function answerRequest(
  hand: ActionContext,
  seen: Held,
  requestId: string,
  { values: { said }, key }: Submitted<{ readonly said: string }>,
): Done {
  return changeApplication(hand, 'author', seen, key, async (tx, held) => {
    const request = await openRequest(tx, held, requestId);
    if (!request) return refuse({ field: null, code: 'REQUEST_RESOLVED' });
    await requests.addTurn(tx, hand.ctx.now(), hand.viewer, request.id, { kind: 'explained', said });
    await requests.turnRequest(tx, request.id, 'answered');
    return ok([applicationEvent(held.application, 'answered')]);
  });
}

/** How it ends follows from what the applicant last did. */
export function closeRequest(hand: ActionContext, seen: Held, requestId: string, key: string): Done {
  return changeApplication(hand, 'team', seen, key, async (tx, held) => {
    const request = await openRequest(tx, held, requestId);
    if (!request) return refuse({ field: null, code: 'REQUEST_RESOLVED' });
    const answered = request.turns.some((one) => one.kind === 'corrected') ? 'modification' : 'explanation';
    const how = {
      requestId: request.id,
      resolution: request.state === 'answered' ? answered : 'withdrawn',
    } as const;
    await requests.resolveRequests(tx, hand.ctx.now(), hand.viewer, held.application.id, how);
    return ok([applicationEvent(held.application, 'request_closed')]);
  });
}
