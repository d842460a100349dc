import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';

/**
 * After contacts were deleted, or one lost its `former` address: whoever held that address no longer sees the company's pages,
 * unless another of its contacts has it. Their applications stay theirs.
 */
export async function endUnlistedAccess(
  tx: Tx,
  contactIds: readonly string[],
  at: Date,
  former: string | null = null,
): Promise<void> {
  const lastDay = sql`greatest(m.starts_on, ${civilDay(at)}::date)`;
  await sql`update people.mandate as m set ends_on = ${lastDay}
    from register.contact as c join people.person as p on p.email = coalesce(${former}::text, c.email)
    where c.id = any(${contactIds}::uuid[]) and m.person_id = p.id and (m.ends_on is null or m.ends_on > ${lastDay})
      and register.survivor(m.organisation_id) = register.survivor(c.actor_id)
      and not exists (select from register.contact as other where other.email = p.email and other.deleted_at is null
        and register.survivor(other.actor_id) = register.survivor(c.actor_id))`.execute(tx);
}
