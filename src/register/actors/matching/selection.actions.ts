import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { findUnit } from '#sirene/public.ts';
import { holdValues } from '../actors/values.queries.ts';
import { batchIds, type DecisionBatch, storedBatch } from '../core/decision-batch.queries.ts';
import { matchPermissions } from '../core/permissions.ts';
import type { Reader } from '../core/territory.queries.ts';
import { endDecisions, type NewLink, storeAnswer, storeLinks } from './decisions.actions.ts';
import { leaveLease } from './question.actions.ts';
import { type OpenProposal, openProposals } from './selection.queries.ts';

export type SelectionRefusal = Repeated | 'NOTHING_TICKED' | 'SELECTION_CHANGED';

export interface GivenSelection {
  readonly answer: 'accepted' | 'refused';
  readonly questionIds: readonly string[];
  readonly once: string;
}

interface Answered {
  readonly batch: DecisionBatch;
  readonly proposals: readonly OpenProposal[];
}

const allowed = those(matchPermissions, 'match.decide');

/** Accepts the best candidate of each question, or refuses its candidates. If one question has changed, nothing is saved. */
export async function answerSelection(
  ctx: Ctx,
  { acting }: Viewer,
  given: GivenSelection,
): Promise<Result<Answered, SelectionRefusal>> {
  if (acting === null) throw new Stop('NOT_FOUND');
  const ids = new Set(given.questionIds);
  if (ids.size === 0) return refuse('NOTHING_TICKED');
  const by = { mandateId: acting.id, at: ctx.now() };
  return runAction<Answered, SelectionRefusal>(ctx, {
    allowed,
    once: given.once,
    events: ({ proposals }) => proposals.map((one) => eventOf(one, given.answer)),
    work: async (tx) => {
      await holdValues(tx);
      const proposals = await openProposals({ ...ctx, db: tx }, 'question_id', [...ids]);
      if (proposals.length !== ids.size) return refuse('SELECTION_CHANGED');
      if (given.answer === 'accepted') await storeLinks(tx, await linksOf(tx, proposals), by);
      for (const { actorId, questionId } of proposals) {
        if (given.answer === 'refused')
          await storeAnswer(tx, { actorId, questionId, answer: 'none_of_these' }, by);
        await leaveLease(tx, actorId, acting.id);
      }
      return ok({ proposals, batch: await storedBatch(tx, 'register.unit_decision', acting.id, ids.size) });
    },
    constraints: { answered_once: 'SELECTION_CHANGED', linked_once: 'SELECTION_CHANGED' },
  });
}

async function linksOf(db: Tx, proposals: readonly OpenProposal[]): Promise<NewLink[]> {
  const links: NewLink[] = [];
  for (const { actorId, questionId, best } of proposals) {
    const { siren, score, reasons } = best;
    const { edition } = present(await findUnit({ db }, siren), 'the unit of an open proposal');
    links.push({
      actorId,
      questionId,
      siren,
      method: 'candidate',
      score,
      reasons,
      edition,
      from: null,
      until: null,
    });
  }
  return links;
}

function eventOf(
  { actorId, questionId, best }: OpenProposal,
  answer: GivenSelection['answer'],
): JournalEvent {
  const subject = `register/actor/${actorId}`;
  return answer === 'accepted'
    ? { event: 'unit.linked', subject, data: { siren: best.siren } }
    : { event: 'candidates.refused', subject, data: { question: questionId } };
}

interface Standing {
  readonly id: string;
  readonly actorId: string;
}

/** Undoes the decisions of a batch that still stand, which opens their questions again. */
export async function undoSelection(
  ctx: Ctx,
  { acting }: Viewer,
  batch: DecisionBatch,
  once: string,
): Promise<Result<readonly Standing[], Repeated | 'ALREADY_UNDONE'>> {
  if (acting === null) throw new Stop('NOT_FOUND');
  return runAction<readonly Standing[], 'ALREADY_UNDONE'>(ctx, {
    allowed,
    once,
    events: (undone) =>
      undone.map(({ id, actorId }) => ({
        event: 'decision.undone',
        subject: `register/actor/${actorId}`,
        data: { decision: id },
      })),
    work: async (tx) => {
      await holdValues(tx);
      const standing = await standingIn({ ...ctx, db: tx }, batch);
      if (standing.length === 0) return refuse('ALREADY_UNDONE');
      await endDecisions(
        tx,
        standing.map((one) => one.id),
        null,
        { mandateId: acting.id, at: ctx.now() },
      );
      return ok(standing);
    },
    constraints: { unit_decision_ended_once: 'ALREADY_UNDONE' },
  });
}

async function standingIn(ctx: Reader, batch: DecisionBatch): Promise<Standing[]> {
  const ids = await batchIds(ctx, 'register.unit_decision', batch);
  if (ids.length === 0) throw new Stop('NOT_FOUND');
  const { rows } = await sql<Standing>`
    select id, actor_id as "actorId" from register.unit_decision as d where id = any(${ids}::uuid[])
      and not exists (select from register.unit_decision_end as e where e.decision_id = d.id)`.execute(
    ctx.db,
  );
  return rows;
}
