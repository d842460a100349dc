import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailLimits } from '#kit/context/hosting.ts';
import { type Quota, quotaKeptDays, type Sent, sendingSeconds, withQuota } from './pace.rules.ts';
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

/** Those that the host declared, and the last one that the provider showed. */
export async function readLimits({ db, now, hosting }: Reader): Promise<MailLimits> {
  const { rows } = await sql<{ quota: Quota }>`select quota from people.outbox_message
    where quota is not null and refused_at > ${now()}::timestamptz - make_interval(days => ${quotaKeptDays})
    order by refused_at desc limit 1`.execute(db);
  return withQuota(hosting?.mailLimits, rows[0]?.quota);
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
