import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { lockOwnDraft } from '../agenda/sitting.actions.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { Answer, ConvocationTables } from '../model/convocation.tables.ts';
import { isLatestSending, isStillMember } from '../sittings/unconvened.queries.ts';
import { type ConvocationRefusal, convocationConstraints, refusedFor } from './checks.rules.ts';
import { type OwnSending, readOwnSending, type SendingKey, throughOf } from './sendings.queries.ts';

interface Asked {
  readonly key: SendingKey;
  readonly once: string;
}

/**
 * The member says having read the convocation, by a button: what a mail scanner or a browser fetches ahead proves nothing.
 * The first time counts.
 */
export function confirmReading(ctx: Ctx, asked: Asked): Promise<Result<null, ConvocationRefusal>> {
  return answer(ctx, asked, 'convocation.read', async (tx, sending, at) => {
    await storeReading(tx, sending, asked.key, at, 'once');
    return ok(null);
  });
}

/**
 * The member says what they expect to do (present, late, absent, represented by a colleague): an intention, from which no
 * proxy follows. Can be changed until the sitting opens, each change a row. Who replies has read.
 */
export function replyAttendance(
  ctx: Ctx,
  asked: Asked & { readonly answer: Answer | null; readonly holderNumber: number | null },
): Promise<Result<null, ConvocationRefusal>> {
  return answer(ctx, asked, 'attendance.replied', async (tx, sending, at) => {
    const db = tx.withTables<ConvocationTables>();
    // Held until the end of the act: the chair cannot open the sitting in between.
    const {
      state,
      assembly_id: assembly,
      planned_at: plannedAt,
    } = await db
      .selectFrom('council.sitting')
      .select(['state', 'assembly_id', 'planned_at'])
      .where('id', '=', sending.sittingId)
      .forUpdate()
      .executeTakeFirstOrThrow();
    const holder =
      asked.answer === 'represented'
        ? await seatNumbered(tx, assembly, asked.holderNumber, plannedAt ?? at)
        : null;
    const refusals: ConvocationRefusal[] = [];
    if (state === 'cancelled') refusals.push(refusedFor('SITTING_CANCELLED'));
    else if (state !== 'convened') refusals.push(refusedFor('SITTING_BEGAN'));
    if (asked.answer === null) refusals.push(refusedFor('ANSWER_MISSING', 'answer'));
    if (asked.answer === 'represented' && holder === null)
      refusals.push(refusedFor('HOLDER_MISSING', 'holder'));
    if (holder === sending.seatId) refusals.push(refusedFor('HOLDER_IS_SELF', 'holder'));
    if (asked.answer === null || refusals.length > 0) return refuse(...refusals);
    // Read under the lock: of two devices at the same second, both replies are kept, in order.
    const { replies } = found(await readOwnSending(tx, asked.key));
    await db
      .insertInto('council.attendance_reply')
      .values({
        sending_id: sending.id,
        number: replies.length + 1,
        answer: asked.answer,
        holder_seat_id: holder,
        through: throughOf(asked.key),
        at,
      })
      .execute();
    await storeReading(tx, sending, asked.key, at, 'unless_known');
    return ok(null);
  });
}

/**
 * Signed by the sending, not by the person, and without the seat or the answer: the journal is public, and who read or
 * replied what is the secretariat's and the member's own business.
 */
async function answer(
  ctx: Ctx,
  asked: Asked,
  event: string,
  work: (tx: Tx, sending: OwnSending, at: Date) => Promise<Result<null, ConvocationRefusal>>,
): Promise<Result<null, ConvocationRefusal>> {
  const at = ctx.now();
  const sending = found(await readOwnSending(ctx.db, asked.key));
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: sending.id, mandateId: null } };
  const signing: JournalEvent = { event, subject: `council/convocation/${sending.convocationId}` };
  return runAction<null, ConvocationRefusal>(signed, {
    allowed: everybody(),
    once: asked.once,
    work: async (tx) => {
      return work(tx, found(await readOwnSending(tx, asked.key)), at);
    },
    events: signing,
    constraints: convocationConstraints,
  });
}

async function storeReading(
  tx: Tx,
  sending: OwnSending,
  key: SendingKey,
  at: Date,
  when: 'once' | 'unless_known',
): Promise<void> {
  const row = { sending_id: sending.id, through: throughOf(key), at };
  const insert = tx.withTables<ConvocationTables>().insertInto('council.convocation_reading').values(row);
  await (when === 'once' ? insert : insert.onConflict((one) => one.doNothing())).execute();
}

async function seatNumbered(
  tx: Tx,
  assemblyId: string,
  number: number | null,
  at: Date,
): Promise<string | null> {
  if (number === null) return null;
  const day = civilDay(at);
  const seat = await tx
    .withTables<ConvocationTables>()
    .selectFrom('council.seat')
    .select('id')
    .where('assembly_id', '=', assemblyId)
    .where('number', '=', number)
    .where('starts_on', '<=', day)
    .where((where) => where.or([where('ends_on', 'is', null), where('ends_on', '>', day)]))
    .executeTakeFirst();
  return seat?.id ?? null;
}

/**
 * Records that a convocation was handed over in writing to the member of this seat, on that day (L2121-10 CGCT), where no
 * address was known or the message did not leave; or the notice that the sitting is cancelled. The day is between that of
 * the sending and today.
 */
export function handConvocation(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly seatNumber: number;
    readonly handedOn: string;
    readonly of: 'convocation' | 'cancellation';
    readonly once: string;
  },
): Promise<Result<readonly JournalEvent[], ConvocationRefusal>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sending.follow'),
    once: given.once,
    lock: (tx) => lockOwnDraft(tx, viewer, given.slug, at, 'sending.follow'),
    work: async (tx, { draft }): Promise<Result<readonly JournalEvent[], ConvocationRefusal>> => {
      const db = tx.withTables<ConvocationTables>();
      const sending = await db
        .selectFrom('council.convocation_sending as sending')
        .innerJoin('council.convocation as convocation', 'convocation.id', 'sending.convocation_id')
        .innerJoin('council.seat as seat', 'seat.id', 'sending.seat_id')
        .leftJoin('council.cancellation_notice as notice', 'notice.sending_id', 'sending.id')
        .select(['sending.id', 'convocation.id as convocation', 'sending.at', 'notice.at as told_at'])
        .where('convocation.sitting_id', '=', draft.id)
        .where('seat.number', '=', given.seatNumber)
        .where(isLatestSending)
        .where(isStillMember)
        .executeTakeFirst();
      const { id, convocation, at: sentAt, told_at: toldAt } = found(sending);
      const cancels = given.of === 'cancellation';
      const from = civilDay(cancels ? found(toldAt) : sentAt);
      const day = given.handedOn;
      if (!isPlainDate(day) || day < from || day > civilDay(at))
        return refuse(refusedFor('HANDED_ON_INVALID', 'handedOn'));
      const table = cancels ? 'council.cancellation_handover' : 'council.convocation_handover';
      await db.insertInto(table).values({ sending_id: id, handed_on: day, at }).execute();
      const subject = `council/convocation/${convocation}`;
      const event = cancels ? 'cancellation.handed_over' : 'convocation.handed_over';
      return ok([{ event, subject, data: { sending: id, on: day } }]);
    },
    events: (events) => events,
    constraints: convocationConstraints,
  });
}
