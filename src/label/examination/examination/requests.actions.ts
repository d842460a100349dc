import {
  type AnswerRefusal,
  answerRefusals,
  type RequestDraft,
  type Resolution,
  resolutionRefusal,
  type TeamAnswer,
  waitsForTeam,
} from '#intake/public.ts';
import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { restartClock, stopClock } from '../../candidature/candidatures/completeness-clock.actions.ts';
import { depositsSince } from '../../candidature/candidatures/deposits.queries.ts';
import { holdFile, holdRequest } from '../../candidature/candidatures/locks.queries.ts';
import { tellPeople, tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import {
  addTurn,
  resolveRequests,
  storeRequests,
  turnRequest,
} from '../../candidature/candidatures/request-storage.actions.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { instructionKeep } from './permissions.ts';

/**
 * T8a: a round opens with the first thing that waits for the team, and T8b ends it with the last: everybody reads in the history
 * that there were rounds, nobody how much was asked. The caller has checked that the table allows it.
 */
export function openRound(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  basis: Said,
): Promise<void> {
  return take(tx, at, viewer, { candidatureId, event: 'round_opened', basis });
}

export function answerRound(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  basis: Said,
): Promise<void> {
  return take(tx, at, viewer, { candidatureId, event: 'round_answered', basis });
}

async function take(...args: Parameters<typeof takeStep>): Promise<void> {
  const step = await takeStep(...args);
  assert(step.ok, 'a file held since it was decided may still be spoken about');
}

interface ItemRequest extends RequestDraft {
  /** Null for the whole file. */
  readonly item: string | null;
  /** Counts only while completeness is checked. */
  readonly clock: 'continue' | 'reset';
}

/**
 * Asks the team something, or a correction (J4.3, T8a): what it is about, why, until when. While completeness is checked, the
 * request may stop its clock, which starts again at the answer (J4.1).
 */
export async function openRequest(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { request: ItemRequest },
): Promise<Result<{ id: string }, 'NOT_NOW' | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { request } = input;
  const at = ctx.now();
  return runAction<{ id: string }, 'NOT_NOW'>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    // The journal is public: it does not say how much is asked of whom.
    events: (made) => ({ event: 'request.opened', subject: `label/request/${made.id}` }),
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      if (!eventsFor('programme_office', file.state).includes('round_opened')) return refuse('NOT_NOW');
      if (file.asked === 0) await openRound(tx, at, viewer, id, instructionWords.askedBasis);
      const clock = file.state === 'filed' ? request.clock : null;
      const [made] = await storeRequests(tx, at, viewer, id, [{ ...request, about: null, clock }]);
      if (clock === 'reset') await stopClock(tx, id);
      const link = input.linkTo(`/candidatures/${slug}/dossier/echanges`);
      await tellTeam(tx, at, file, instructionMail('asked', file.title, link));
      return ok({ id: present(made, 'one request was written').id });
    },
  });
}

export type AnswerRequestRefusal = 'NOT_NOW' | AnswerRefusal;

/** T8b: the team answers a request, in words, by a version already filed or by the next one. Its lead signs, as for a deposit. */
export async function answerRequest(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { requestId: string; answer: TeamAnswer; said: string },
): Promise<Result<null, AnswerRequestRefusal | Repeated>> {
  const { id, organisationId } = await ownCandidature(ctx, viewer, input.slug);
  if (!may(viewer, labelPermissions, 'candidature.file', organisationId)) throw new Stop('FORBIDDEN');
  const { slug, requestId, answer, said } = input;
  const at = ctx.now();
  const event = { event: 'request.answered', subject: `label/request/${requestId}` };
  return runAction<null, AnswerRequestRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const request = found(await holdRequest(tx, id, requestId));
      const since = await depositsSince({ db: readOnly(tx) }, id, request.at);
      const refusals: AnswerRequestRefusal[] = answerRefusals(request, answer, since);
      if (!eventsFor('territory_lead', file.state).includes('round_answered')) refusals.unshift('NOT_NOW');
      if (refusals.length > 0) return refuse(...refusals);
      const version = answer.how === 'corrected' ? { version: answer.version } : {};
      await addTurn(tx, at, viewer, requestId, { kind: answer.how, said, ...version });
      await turnRequest(tx, requestId, answer.how === 'promised' ? 'promised' : 'answered');
      await restartClock(tx, id, at);
      const last = file.asked === 1 && waitsForTeam(request.state) && answer.how !== 'promised';
      if (last) await answerRound(tx, at, viewer, id, instructionWords.answeredBasis);
      const desk = input.linkTo(`/instruction/${slug}/demandes/${requestId}`);
      const reader = file.contactId ?? present(request.personId, 'a request has an author');
      await tellPeople(tx, at, [reader], instructionMail('answered', file.title, desk));
      return ok(null);
    },
  });
}

export type RepeatRequestRefusal = 'NOT_NOW' | 'REQUEST_RESOLVED';

/** Another round on the same request (T8a): the answer is not enough, or the team is given more time. */
export async function repeatRequest(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { requestId: string; said: string; due: string | null },
): Promise<Result<null, RepeatRequestRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { requestId, said, due } = input;
  const at = ctx.now();
  const event = { event: 'request.repeated', subject: `label/request/${requestId}` };
  return runAction<null, RepeatRequestRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const request = found(await holdRequest(tx, id, requestId));
      const refusals: RepeatRequestRefusal[] = [];
      if (!eventsFor('programme_office', file.state).includes('round_opened')) refusals.push('NOT_NOW');
      if (request.state === 'resolved') refusals.push('REQUEST_RESOLVED');
      if (refusals.length > 0) return refuse(...refusals);
      if (file.asked === 0) await openRound(tx, at, viewer, id, instructionWords.askedBasis);
      await addTurn(tx, at, viewer, requestId, { kind: 'asked', said, due });
      await turnRequest(tx, requestId, 'asked', due);
      const link = input.linkTo(`/candidatures/${slug}/dossier/echanges`);
      await tellTeam(tx, at, file, instructionMail('askedAgain', file.title, link));
      return ok(null);
    },
  });
}

export type ResolveRequestRefusal = 'REQUEST_RESOLVED' | 'NOT_ANSWERED';

/** Ends a request: by what changed, by what was explained, or withdrawn (J4.3). A stopped clock is taken up where it was. */
export async function resolveRequest(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { requestId: string; resolution: Resolution; said: string },
): Promise<Result<null, ResolveRequestRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { requestId, resolution, said } = input;
  const at = ctx.now();
  const event = { event: 'request.resolved', subject: `label/request/${requestId}`, data: { resolution } };
  return runAction<null, ResolveRequestRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const request = found(await holdRequest(tx, id, requestId));
      const refusal = resolutionRefusal(request, resolution);
      if (refusal) return refuse(refusal);
      await resolveRequests(tx, at, viewer, id, { requestId, resolution, said });
      await restartClock(tx, id, null);
      const link = input.linkTo(`/candidatures/${slug}/dossier/echanges`);
      await tellTeam(tx, at, file, instructionMail('resolved', file.title, link));
      return ok(null);
    },
  });
}
