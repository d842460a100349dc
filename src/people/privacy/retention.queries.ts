import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { defaultRetention, type Retention } from './retention.rules.ts';

export async function findRetention(ctx: Pick<Ctx, 'db' | 'data'>): Promise<Retention> {
  const { rows } = await sql<Retention>`
    select mail_days as "mailDays", withdrawn_file_days as "withdrawnFileDays", counted_from as "countedFrom",
      call_days as "callDays", asks_call_days as "asksCallDays"
    from people.retention`.execute(ctx.db);
  const fixed = ctx.data.flatMap(({ tables, purpose }) =>
    Object.values(tables).flatMap(({ expires }) => (expires ? { ...expires, purpose } : [])),
  );
  return { ...(rows[0] ?? defaultRetention), fixed };
}
