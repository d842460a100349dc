import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';

/** Whether this person entered or approved a payment in the ten years before this one (L123-22 code de commerce). */
export async function isNamedInAccounts(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string | null,
): Promise<boolean> {
  const accountsSince = `${Number(civilDay(ctx.now()).slice(0, 4)) - 10}-01-01`;
  const { rows } = await sql`
    select from funding.entry where person_id = ${personId} and at >= ${accountsSince}::date
    union all
    select from funding.approval where person_id = ${personId} and at >= ${accountsSince}::date limit 1`.execute(
    ctx.db,
  );
  return rows.length > 0;
}
