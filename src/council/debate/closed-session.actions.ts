import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { presentOrRepresented } from '../model/item-voices.rules.ts';
import { lawOf, type Refused } from '../model/refusals.rules.ts';
import { closedSessionNow, currentItem, type SeatNow, type SittingNow } from '../model/sitting.rules.ts';
import type { DebateTables } from '../model/sitting.tables.ts';
import { speechStateOf } from '../model/speech-state.rules.ts';
import { conducts } from '../sittings/conduct.rules.ts';
import { runSittingAction, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { type ClosedSessionCounts, closedSession, countsRefusals } from './closed-session.rules.ts';

export interface AskedClosedSession {
  readonly slug: string;
  readonly requestedBy: 'president' | 'members';
  /** Seats that ask; 0 stands for a text that names none. */
  readonly requesters: readonly number[];
  /** Null: what was typed is no number. */
  readonly counts: ClosedSessionCounts | null;
  /** The clerk confirms that whoever is counted nowhere took no part. */
  readonly confirmed: 'confirmed' | 'asked';
  readonly once: string;
}

/**
 * Records that a closed session was asked, voted without debate, and granted or not (L2121-18, L5211-11 CGCT). The clerk
 * enters the counts; they are checked and never completed.
 */
export function decideClosedSession(
  ctx: Ctx,
  viewer: Viewer,
  asked: AskedClosedSession,
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, asked, {
    work: async (tx, sitting, at) => {
      const requesters = asked.requestedBy === 'president' ? [] : seatsOf(sitting, asked.requesters);
      const refusals = [...refusalsOf(sitting, viewer, asked, requesters)];
      if (refusals.length > 0 || !asked.counts) return refuse(...refusals);
      return ok([await store(tx, sitting, asked, asked.counts, requesters, at)]);
    },
  });
}

function seatsOf(sitting: SittingNow, numbers: readonly number[]): readonly SeatNow[] {
  return sitting.seats.filter((seat) => numbers.includes(seat.number));
}

function* refusalsOf(
  sitting: SittingNow,
  viewer: Viewer,
  asked: AskedClosedSession,
  requesters: readonly SeatNow[],
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.state !== 'opened') yield { code: 'SITTING_NOT_OPEN' };
  if (closedSessionNow(sitting)) yield { code: 'CLOSED_SESSION_UNDER_WAY' };
  const item = currentItem(sitting);
  if (item?.state === 'voting') yield { code: 'BALLOT_UNDER_WAY' };
  // Without debate: nobody speaks while it is decided.
  if (item?.interventions.some((one) => speechStateOf(one) === 'running')) yield { code: 'ANOTHER_SPEAKING' };
  const { present, represented } = presentOrRepresented(sitting);
  if (asked.requestedBy === 'members') {
    if (requesters.length < new Set(asked.requesters).size) yield { code: 'SEAT_UNKNOWN' };
    if (requesters.some((seat) => seat.presence === 'absent')) yield { code: 'REQUESTER_ABSENT' };
    const request = { requestedBy: 'members', members: requesters.length, for: 0 } as const;
    const answer = closedSession({ ...request, presentOrRepresented: present + represented }, sitting.rules);
    const rule = sitting.rules.closedSessionMembers;
    if (!answer.admissible)
      yield { code: 'REQUESTERS_TOO_FEW', count: rule.value, law: lawOf(rule) ?? undefined };
  }
  yield* countsRefusals(asked.counts, present + represented, asked.confirmed);
}

async function store(
  tx: Tx,
  sitting: SittingNow,
  asked: AskedClosedSession,
  counts: ClosedSessionCounts,
  requesters: readonly SeatNow[],
  at: Date,
): Promise<JournalEvent> {
  const { present, represented } = presentOrRepresented(sitting);
  const vote = { requestedBy: asked.requestedBy, members: requesters.length, for: counts.for };
  const { required, granted } = closedSession(
    { ...vote, presentOrRepresented: present + represented },
    sitting.rules,
  );
  const result = granted ? 'granted' : 'refused';
  const id = newId(at);
  const db = tx.withTables<DebateTables>();
  await db
    .insertInto('council.closed_session')
    .values({
      id,
      sitting_id: sitting.id,
      number: sitting.closedSessions.length + 1,
      requested_by: asked.requestedBy,
      present,
      represented,
      votes_for: counts.for,
      votes_against: counts.against,
      abstentions: counts.abstain,
      required,
      result,
      at,
    })
    .execute();
  if (requesters.length > 0)
    await db
      .insertInto('council.closed_session_requester')
      .values(requesters.map((seat) => ({ closed_session_id: id, seat_id: seat.id })))
      .execute();
  return sittingEvent(sitting, `closed_session.${result}`, {
    requestedBy: asked.requestedBy,
    seats: requesters.map((seat) => seat.number),
    counted: { ...counts },
    present,
    represented,
    required,
  });
}

/** Ends the closed session: the public follows again (L2121-18 CGCT). Not in the middle of a ballot. */
export function endClosedSession(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly once: string },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    work: async (tx, sitting, at) => {
      if (!conducts(sitting, viewer)) return refuse<Refused>({ code: 'ROLE_NOT_ALLOWED' });
      const closed = closedSessionNow(sitting);
      if (!closed) return refuse<Refused>({ code: 'CLOSED_SESSION_NONE' });
      if (currentItem(sitting)?.state === 'voting') return refuse<Refused>({ code: 'BALLOT_UNDER_WAY' });
      await tx
        .withTables<DebateTables>()
        .insertInto('council.closed_session_end')
        .values({ closed_session_id: closed.id, at })
        .execute();
      return ok([sittingEvent(sitting, 'closed_session.ended', { number: closed.number })]);
    },
  });
}
