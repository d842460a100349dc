import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { hasSecret, type MessageState, messageStates, personName } from '#people/public.ts';
import { convocationLinkKind } from '../core/link-kind.rules.ts';
import type { Answer, ConvocationTables, Through } from '../model/convocation.tables.ts';
import type { SubstituteTables } from '../model/sitting.tables.ts';
import { isLatestSending, isStillMember } from '../sittings/unconvened.queries.ts';

/** One member's own convocation: what was sent to this seat, and what the member said since. */
export interface OwnSending {
  readonly id: string;
  readonly convocationId: string;
  readonly sittingId: string;
  readonly slug: string;
  readonly seatId: string;
  readonly seatNumber: number;
  readonly at: Date;
  /** Null: the member has not said so. */
  readonly readAt: Date | null;
  /** In order; the last one counts. */
  readonly replies: readonly {
    readonly number: number;
    readonly answer: Answer;
    readonly holderNumber: number | null;
    readonly at: Date;
  }[];
}

/** By the secret of a personal link, or by the person and the sitting: two doors to the same sending. */
export type SendingKey =
  | { readonly by: 'link'; readonly secret: string }
  | { readonly by: 'account'; readonly slug: string; readonly personId: string };

export function throughOf(key: SendingKey): Through {
  return key.by;
}

/** A member of a fund's committee who is revoked loses their mandate at once, and keeps their seat until the secretariat ends it. */
const isNotRevoked = sql<boolean>`exists (
  select from council.assembly as body where body.id = convocation.assembly_id and (not body.personal_votes or exists (
    select from people.mandate as held
    where held.organisation_id = body.organisation_id and held.person_id = sending.person_id
      and (held.ends_on is null or held.ends_on > convocation.sitting_on))))`;

/** The sending that this key opens, or null: a wrong secret and another's sitting look the same. */
export async function readOwnSending(db: ReadDb, key: SendingKey): Promise<OwnSending | null> {
  const base = db
    .withTables<ConvocationTables>()
    .selectFrom('council.convocation_sending as sending')
    .innerJoin('council.convocation as convocation', 'convocation.id', 'sending.convocation_id')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'convocation.sitting_id')
    .innerJoin('council.seat as seat', 'seat.id', 'sending.seat_id')
    .leftJoin('council.convocation_reading as reading', 'reading.sending_id', 'sending.id')
    .select(['sending.id', 'sending.convocation_id as convocationId', 'sending.at', 'sitting.slug'])
    .select(['sitting.id as sittingId', 'seat.id as seatId', 'seat.number as seatNumber'])
    .select('reading.at as readAt')
    .where(isLatestSending)
    .where(isStillMember)
    .where(isNotRevoked);
  const row =
    key.by === 'link'
      ? await base.where(hasSecret(convocationLinkKind, key.secret, 'sending')).executeTakeFirst()
      : await base
          .where('sitting.slug', '=', key.slug)
          .where('sending.person_id', '=', key.personId)
          .executeTakeFirst();
  if (!row) return null;
  const replies = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.attendance_reply as reply')
    .leftJoin('council.seat as holder', 'holder.id', 'reply.holder_seat_id')
    .select(['reply.number', 'reply.answer', 'reply.at', 'holder.number as holderNumber'])
    .where('reply.sending_id', '=', row.id)
    .orderBy('reply.number')
    .execute();
  return { ...row, replies };
}

/** What became of one sending: for the secretariat, never for anybody else. */
export interface SendingFollowed {
  readonly seatNumber: number;
  readonly personId: string;
  readonly name: string | null;
  readonly channel: 'email' | 'by_hand';
  readonly at: Date;
  /** What the mailer knows; null for a convocation handed over in writing. */
  readonly message: MessageState | null;
  readonly handedOn: string | null;
  /** Left the assembly before the day of the sitting. */
  readonly hasLeft: boolean;
  readonly readAt: Date | null;
  /** How this member was told that the sitting is cancelled; null when it is not. */
  readonly cancelled: {
    readonly at: Date;
    readonly channel: 'email' | 'by_hand';
    readonly message: MessageState | null;
    readonly handedOn: string | null;
  } | null;
  readonly reply: {
    readonly answer: Answer;
    readonly holderNumber: number | null;
    readonly at: Date;
  } | null;
}

/** Each person's latest sending of a convocation by number of seat, each with its delivery, its first reading and its last reply. */
export async function followSendings(
  ctx: Pick<Ctx, 'db' | 'now'>,
  convocationId: string,
): Promise<SendingFollowed[]> {
  const rows = await ctx.db
    .withTables<ConvocationTables>()
    .selectFrom('council.convocation_sending as sending')
    .innerJoin('council.seat as seat', 'seat.id', 'sending.seat_id')
    .innerJoin('council.convocation as convocation', 'convocation.id', 'sending.convocation_id')
    .leftJoin('council.convocation_handover as handover', 'handover.sending_id', 'sending.id')
    .leftJoin('council.cancellation_notice as notice', 'notice.sending_id', 'sending.id')
    .leftJoin('council.cancellation_handover as noticed', 'noticed.sending_id', 'sending.id')
    .leftJoin('council.convocation_reading as reading', 'reading.sending_id', 'sending.id')
    .leftJoin(
      (replies) =>
        replies
          .selectFrom('council.attendance_reply')
          .selectAll()
          .distinctOn('sending_id')
          .orderBy('sending_id')
          .orderBy('number', 'desc')
          .as('reply'),
      (join) => join.onRef('reply.sending_id', '=', 'sending.id'),
    )
    .leftJoin('council.seat as holder', 'holder.id', 'reply.holder_seat_id')
    .select(['seat.number', 'sending.person_id', 'sending.channel', 'sending.at', 'sending.message_id'])
    .select(['handover.handed_on', 'reading.at as read_at', 'reply.answer', 'reply.at as replied_at'])
    .select('holder.number as holder')
    .select(['notice.at as told_at', 'notice.channel as told_channel', 'notice.message_id as told_message'])
    .select('noticed.handed_on as told_handed_on')
    .select(isStillMember.as('is_member'))
    .where('sending.convocation_id', '=', convocationId)
    .where(isLatestSending)
    .orderBy('seat.number')
    .orderBy('sending.at')
    .execute();
  const names = await personName(
    ctx,
    rows.map((row) => row.person_id),
  );
  const messages = await messageStates(
    ctx,
    rows.flatMap((row) => [row.message_id, row.told_message].filter((id) => id !== null)),
  );
  return rows.map((row) => ({
    seatNumber: row.number,
    personId: row.person_id,
    name: names.get(row.person_id) ?? null,
    channel: row.channel,
    at: row.at,
    message: row.message_id === null ? null : (messages.get(row.message_id) ?? null),
    handedOn: row.handed_on,
    hasLeft: !row.is_member,
    readAt: row.read_at,
    cancelled:
      row.told_at !== null && row.told_channel !== null
        ? {
            at: row.told_at,
            channel: row.told_channel,
            message: row.told_message === null ? null : (messages.get(row.told_message) ?? null),
            handedOn: row.told_handed_on,
          }
        : null,
    reply:
      row.answer !== null && row.replied_at !== null
        ? { answer: row.answer, holderNumber: row.holder, at: row.replied_at }
        : null,
  }));
}

export interface Told {
  readonly channel: 'email' | 'by_hand';
  readonly message: MessageState | null;
}

/** The copy of a convocation that a substitute received: for the secretariat, never for anybody else. */
export interface CopyFollowed extends Told {
  readonly seatNumber: number;
  readonly personId: string;
  readonly name: string | null;
  /** How they were told that the sitting is cancelled; null when it is not. */
  readonly cancelled: Told | null;
}

/** The copies of a convocation sent to substitutes, by number of seat. */
export async function followSubstitutes(
  ctx: Pick<Ctx, 'db' | 'now'>,
  convocationId: string,
): Promise<CopyFollowed[]> {
  const rows = await ctx.db
    .withTables<SubstituteTables>()
    .selectFrom('council.substitute_sending as sending')
    .innerJoin('council.substitute as named', 'named.id', 'sending.substitute_id')
    .leftJoin('council.substitute_notice as notice', (join) =>
      join
        .onRef('notice.convocation_id', '=', 'sending.convocation_id')
        .onRef('notice.substitute_id', '=', 'sending.substitute_id'),
    )
    .select(['named.number', 'named.person_id', 'sending.channel', 'sending.message_id'])
    .select(['notice.channel as told_channel', 'notice.message_id as told_message'])
    .where('sending.convocation_id', '=', convocationId)
    .orderBy('named.number')
    .execute();
  if (rows.length === 0) return [];
  const names = await personName(
    ctx,
    rows.map((row) => row.person_id),
  );
  const ids = rows.flatMap((row) => [row.message_id ?? [], row.told_message ?? []].flat());
  const messages = await messageStates(ctx, ids);
  const messageOf = (id: string | null) => messages.get(id ?? '') ?? null;
  return rows.map((row) => ({
    seatNumber: row.number,
    personId: row.person_id,
    name: names.get(row.person_id) ?? null,
    channel: row.channel,
    message: messageOf(row.message_id),
    cancelled: row.told_channel && { channel: row.told_channel, message: messageOf(row.told_message) },
  }));
}
