import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { hasLimit, mailingAllowance, type OutboxLoad, sendingSeconds } from './pace.rules.ts';

type Reader = Pick<Ctx, 'db' | 'now' | 'hosting'>;

/** SQL condition on `people.outbox_message`: it goes before every mailing, and the host's limits do not hold it back. */
export const isSingleMessage: RawBuilder<boolean> = sql`(not bulk and mailing_id is null)`;

async function countSent({ db, now }: Reader): Promise<Omit<OutboxLoad, 'waiting'>> {
  const { rows } = await sql<OutboxLoad>`
    select count(*) filter (where sent_at > ${now()}::timestamptz - interval '1 hour')::int as "perHour", count(*)::int as "perDay"
    from people.outbox_message where sent_at > ${now()}::timestamptz - interval '24 hours'`.execute(db);
  return rows[0] ?? { perHour: 0, perDay: 0 };
}

export async function readAllowance(ctx: Reader): Promise<number> {
  const limits = ctx.hosting?.mailLimits;
  return hasLimit(limits) ? mailingAllowance(limits, await countSent(ctx)) : Infinity;
}

/** For `count` messages that are not in the outbox yet. With 0, for all the mailings that wait. */
export async function readSendingSeconds(ctx: Reader, count: number): Promise<number> {
  const { rows } = await sql<{ waiting: number }>`select count(*)::int as waiting from people.outbox_message
    where state = 'waiting' and not paused and not ${isSingleMessage}`.execute(ctx.db);
  return sendingSeconds(count, ctx.hosting?.mailLimits, {
    ...(await countSent(ctx)),
    waiting: rows[0]?.waiting ?? 0,
  });
}
