import { type RawBuilder, sql } from 'kysely';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';

/**
 * A query of the profiles that list a namesake of an erased person: the name there is taken for the namesake's. Their own contacts and
 * memberships are erased by then.
 */
export function namesakeProfiles({ namesakes }: Pick<ErasedPerson, 'namesakes'>): RawBuilder<unknown> {
  return sql`with listing as (
      select register.survivor(actor_id) as id from register.contact where email = any(${namesakes}::text[])
      union select register.survivor(actor_id) from register.membership where email = any(${namesakes}::text[]) and actor_id is not null)
    select id from listing union select id from register.actor where survivor_id in (select id from listing)`;
}
