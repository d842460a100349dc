import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { holdValues } from '../actors/values.queries.ts';
import { matchPermissions } from '../core/permissions.ts';
import { isOpen } from '../model/match-state.rules.ts';
import type { MatchTables } from '../model/tables.ts';
import { type NewLink, storeAnswer, storeLinks } from './decisions.actions.ts';
import { findLease, leaseMs } from './lease.queries.ts';
import { findQuestion, type QuestionNow } from './question.queries.ts';
import { type SirenRefusal, type UnitToLink, unitToLink } from './units.queries.ts';

export type TakeRefusal = 'HELD' | 'NOT_OPEN';

/** Says that this person looks at a question, for ten minutes: others are told, and are given the next one. */
export async function takeQuestion(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
): Promise<Result<null, TakeRefusal>> {
  const acting = found(viewer.acting);
  const question = found(await findQuestion(ctx.db, slug));
  if (!isOpen(question.state)) return refuse('NOT_OPEN');
  const at = ctx.now();
  const { actorId } = question;
  const held = await findLease(ctx.db, actorId, at);
  // A page that is drawn again while it is fresh writes nothing.
  if (held?.mandateId === acting.id && held.until.getTime() - at.getTime() > leaseMs / 2) return ok(null);
  return runAction<null, TakeRefusal>(ctx, {
    allowed: those(matchPermissions, 'match.decide'),
    once: null,
    events: { event: 'question.taken', subject: `register/actor/${actorId}`, data: {} },
    work: async (tx) =>
      (await takeLease(tx, { actorId, mandateId: acting.id, at })) === 'taken' ? ok(null) : refuse('HELD'),
  });
}

export type AnswerRefusal =
  | Repeated
  /** Somebody else answered while this person was reading: who and when is told by the question itself. */
  | 'DECIDED_MEANWHILE'
  /** The matcher was asked again since: the candidates are others. */
  | 'ASKED_AGAIN'
  | SirenRefusal
  | 'NO_CANDIDATES';

export type GivenAnswer = {
  readonly slug: string;
  /** The asking that was on the page. */
  readonly questionId: string;
  readonly once: string;
} /** `by`: chosen among those on the page, or a number typed. */ & (
  | { readonly as: 'unit'; readonly by: 'choice' | 'hand'; readonly siren: string }
  | { readonly as: 'none_of_these' }
  | { readonly as: 'not_a_unit' }
);

/** Says which legal unit an actor is, that it is none of those proposed, or that it is no legal unit at all. */
export async function answerQuestion(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenAnswer,
): Promise<Result<string, AnswerRefusal>> {
  const acting = found(viewer.acting);
  const unit = given.as === 'unit' ? await givenUnit(ctx, given) : null;
  if (unit !== null && !unit.ok) return unit;
  const by = { mandateId: acting.id, at: ctx.now() };
  return runAction<string, AnswerRefusal>(ctx, {
    allowed: those(matchPermissions, 'match.decide'),
    once: given.once,
    events: (actorId) => eventOf(given, actorId),
    work: async (tx) => {
      await holdValues(tx);
      const question = await findQuestion(tx, given.slug);
      if (question?.asking == null) throw new Stop('NOT_FOUND');
      if (!isOpen(question.state)) return refuse('DECIDED_MEANWHILE');
      if (question.asking.id !== given.questionId) return refuse('ASKED_AGAIN');
      const { actorId } = question;
      if (unit !== null) await storeLinks(tx, [linkOf(question, unit.value)], by);
      else if (given.as !== 'unit') {
        if (given.as === 'none_of_these' && question.asking.candidates.length === 0)
          return refuse('NO_CANDIDATES');
        await storeAnswer(tx, { actorId, questionId: question.asking.id, answer: given.as }, by);
      }
      await leaveLease(tx, actorId, acting.id);
      return ok(actorId);
    },
    constraints: {
      answered_once: 'DECIDED_MEANWHILE',
      linked_once: 'DECIDED_MEANWHILE',
    },
  });
}

/** Whoever chooses a unit that the matcher did not propose chose one that the online register told: that is its evidence. */
async function givenUnit(ctx: Ctx, { slug, by, siren }: Extract<GivenAnswer, { as: 'unit' }>) {
  const question = await findQuestion(ctx.db, slug);
  const proposed = question?.asking?.candidates.some((one) => one.siren === siren) ?? false;
  return unitToLink(ctx, slug, siren, by === 'choice' && !proposed ? 'online' : 'reference');
}

function linkOf(question: QuestionNow, { siren, edition, heard }: UnitToLink): NewLink {
  const { actorId, asking } = question;
  const link = { actorId, questionId: asking?.id ?? null, siren, edition, from: null, until: null };
  if (heard !== null) return { ...link, method: 'online', ...heard };
  const seen = asking?.candidates.find((one) => one.siren === siren);
  return {
    ...link,
    method: seen === undefined ? 'typed' : 'candidate',
    score: seen?.score ?? null,
    reasons: seen?.reasons ?? [],
  };
}

function eventOf(given: GivenAnswer, actorId: string): JournalEvent {
  const subject = `register/actor/${actorId}`;
  if (given.as === 'unit')
    return { event: 'unit.linked', subject, data: { siren: given.siren.replace(/\D/g, '') } };
  return {
    event: given.as === 'none_of_these' ? 'candidates.refused' : 'unit.denied',
    subject,
    data: { question: given.questionId },
  };
}

export type DeferRefusal = Repeated | 'DECIDED_MEANWHILE';

/** Puts a question off: it goes after all the others, for everybody, and is nobody's until it is opened again. */
export async function deferQuestion(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly once: string },
): Promise<Result<string, DeferRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  return runAction<string, DeferRefusal>(ctx, {
    allowed: those(matchPermissions, 'match.decide'),
    once: given.once,
    events: (actorId) => ({ event: 'question.deferred', subject: `register/actor/${actorId}`, data: {} }),
    work: async (tx) => {
      const question = await findQuestion(tx, given.slug);
      if (question?.asking == null) throw new Stop('NOT_FOUND');
      if (!isOpen(question.state)) return refuse('DECIDED_MEANWHILE');
      await tx
        .withTables<MatchTables>()
        .insertInto('register.match_deferral')
        .values({ id: newId(at), question_id: question.asking.id, at, mandate_id: acting.id })
        .execute();
      await leaveLease(tx, question.actorId, acting.id);
      return ok(question.actorId);
    },
  });
}

/** Takes the question, or keeps it longer: « no » while it is somebody else's. One statement, so that two never have it. */
export async function takeLease(
  tx: Tx,
  given: { readonly actorId: string; readonly mandateId: string; readonly at: Date },
): Promise<'taken' | 'no'> {
  const until = new Date(given.at.getTime() + leaseMs);
  const { rows } = await sql`
    insert into register.match_lease as l (actor_id, mandate_id, taken_at, until)
    values (${given.actorId}::uuid, ${given.mandateId}::uuid, ${given.at}::timestamptz, ${until}::timestamptz)
    on conflict on constraint match_lease_one do update
      set mandate_id = excluded.mandate_id, until = excluded.until,
        taken_at = case when l.mandate_id = excluded.mandate_id and l.until > excluded.taken_at then l.taken_at
          else excluded.taken_at end
      where l.mandate_id = excluded.mandate_id or l.until <= excluded.taken_at
    returning l.actor_id`.execute(tx);
  return rows.length > 0 ? 'taken' : 'no';
}

/** Gives the question back, once it is answered or put off. */
export async function leaveLease(tx: Tx, actorId: string, mandateId: string): Promise<void> {
  await tx
    .withTables<MatchTables>()
    .deleteFrom('register.match_lease')
    .where('actor_id', '=', actorId)
    .where('mandate_id', '=', mandateId)
    .execute();
}
