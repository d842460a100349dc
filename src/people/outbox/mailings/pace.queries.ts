import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailLimits } from '#kit/context/hosting.ts';
import { isNotHeld } from '../../waiting-mail/held.queries.ts';
import {
  lastPriority,
  periods,
  type Quota,
  quotaKeptDays,
  type Sent,
  sendingSeconds,
  shareOf,
  withQuota,
} from './pace.rules.ts';
import { priorities } from './priority.rules.ts';

type Reader = Pick<Ctx, 'db' | 'now' | 'hosting'>;

/** In the hour and the day before `at`. Unless `isSure`, a message that is on its way or may have arrived counts. */
export async function countSent({ db }: Pick<Ctx, 'db'>, at: Date, { isSure = false } = {}): Promise<Sent> {
  const [hour, day] = [new Date(at.getTime() - 3_600_000), new Date(at.getTime() - 86_400_000)];
  const { rows } = await sql<Sent>`
    select count(*) filter (where at > ${hour})::int as "perHour", count(*)::int as "perDay" from (
      select sent_at as at from people.outbox_message where sent_at > ${day}
      union all select next_attempt_at from people.outbox_message
      where (state = 'sending' or failure = 'unconfirmed') and next_attempt_at > ${day} and ${!isSure}) as message`.execute(
    db,
  );
  return rows[0] ?? { perHour: 0, perDay: 0 };
}

/** The last limit that the provider showed, unless the host has declared another since. */
export async function findQuota({
  db,
  now,
  hosting,
}: Reader): Promise<(Quota & { until: Date }) | undefined> {
  const kept = sql`make_interval(days => ${quotaKeptDays})`;
  const { rows } = await sql<{ quota: Quota; until: Date }>`select quota, refused_at + ${kept} as until
    from people.outbox_message where quota is not null and refused_at > ${now()}::timestamptz - ${kept}
    order by refused_at desc limit 1`.execute(db);
  return rows
    .map(({ quota, until }) => ({ ...quota, until }))
    .find(({ declared, period }) => declared === (hosting?.mailLimits?.[period] ?? null));
}

/** Those that the host declared, and the last one that the provider showed. */
export async function readLimits(ctx: Reader): Promise<MailLimits> {
  return withQuota(ctx.hosting?.mailLimits, await findQuota(ctx));
}

/** How many messages these limits hold back, and when the first may leave. */
export async function readOverLimit(
  ctx: Reader,
  limits: MailLimits,
): Promise<{ count: number; until: Date }> {
  const last = lastPriority(limits, await countSent(ctx, ctx.now()));
  const { rows } = await sql<{ count: number; first: number }>`select count(*)::int, min(priority) as first
    from people.outbox_message where state = 'waiting' and ${isNotHeld} and priority > ${last}`.execute(
    ctx.db,
  );
  const { count = 0, first = 0 } = rows[0] ?? {};
  let until = ctx.now().getTime();
  for (const [period, seconds] of periods) {
    const limit = limits[period];
    if (!limit) continue;
    const { rows: sent } = await sql<{ at: Date }>`select sent_at as at from people.outbox_message
      where sent_at is not null order by sent_at desc offset ${shareOf(first, limit) - 1} limit 1`.execute(
      ctx.db,
    );
    until = Math.max(until, (sent[0]?.at.getTime() ?? 0) + seconds * 1000);
  }
  return { count, until: new Date(until) };
}

export interface Pace {
  /** Null while the mail server puts messages off. */
  readonly seconds: number | null;
  readonly limits: MailLimits;
}

/** For `count` messages that are not in the outbox yet. With 0, for all the mail to many that waits. */
export async function readPace(ctx: Reader, count: number): Promise<Pace> {
  const { rows } = await sql<{ waiting: number; isPutOff: boolean }>`
    select count(*) filter (where priority > ${priorities.single})::int as waiting,
      max(refused_at) filter (where failure is not null)
        >= (select coalesce(max(sent_at), '-infinity') from people.outbox_message) as "isPutOff"
    from people.outbox_message where state = 'waiting' and not paused`.execute(ctx.db);
  const { waiting = 0, isPutOff } = rows[0] ?? {};
  const [limits, sent] = [await readLimits(ctx), await countSent(ctx, ctx.now())];
  return { limits, seconds: isPutOff ? null : sendingSeconds(count, limits, { ...sent, waiting }) };
}
