import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { owned } from '#register/actors/core/territory.queries.ts';

/** Waiting requests of one form in 24 hours. The route also limits each client. */
const dailyMax = { territory: 1000, address: 5 } as const;

export interface DailyLimit {
  readonly code: 'TOO_MANY_TODAY';
  readonly retryAt: Date;
}

/** Null when the form takes another request from this address. Its lock makes simultaneous requests count each other. */
export async function dailyLimit(
  tx: Tx,
  ctx: Ctx,
  table: 'register.submission' | 'register.introduction',
  email: string,
): Promise<DailyLimit | null> {
  await sql`select pg_advisory_xact_lock(hashtext(${table}), hashtext(${found(ctx.territory).id}))`.execute(
    tx,
  );
  const { rows } = await sql<{ retryAt: Date | null }>`
    with recent as (select at, email from ${sql.table(table)}
      where ${owned(ctx)} and state = 'waiting' and at > ${ctx.now()}::timestamptz - interval '24 hours')
    select greatest(
      (select at from recent order by at desc offset ${dailyMax.territory - 1} limit 1),
      (select at from recent where email = ${email} order by at desc offset ${dailyMax.address - 1} limit 1)
    ) + interval '24 hours' as "retryAt"`.execute(tx);
  const retryAt = rows[0]?.retryAt;
  return retryAt ? { code: 'TOO_MANY_TODAY', retryAt } : null;
}
