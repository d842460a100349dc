import { sql } from 'kysely';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

/** Whether this address is that of a member in one of these years, paid or not, or of a member organisation's contact. */
export async function isMemberAddress(
  ctx: Reader,
  email: string,
  years: readonly number[],
): Promise<boolean> {
  const { rows } = await sql`
    select 1 from register.membership as m left join register.actor as member on member.id = m.actor_id
    where ${owned(ctx, 'm')} and m.deleted_at is null and m.year = any(${years}::int[])
      and (m.email = ${email} or coalesce(member.survivor_id, member.id) in (
        select coalesce(a.survivor_id, a.id) from register.contact as c join register.actor as a on a.id = c.actor_id
        where c.email = ${email} and c.deleted_at is null))
    limit 1`.execute(ctx.db);
  return rows.length > 0;
}
