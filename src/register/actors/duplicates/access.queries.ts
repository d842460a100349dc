import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { type MergeNewcomer, type MergingProfile, mergeNewcomers } from './access.rules.ts';

/** Of merging the territory's two profiles that have these slugs. */
export async function readMergeNewcomers(
  ctx: Reader & Pick<Ctx, 'now'>,
  slugs: readonly string[],
): Promise<MergeNewcomer[]> {
  const { rows } = await sql<MergingProfile>`
    select a.slug, a.name, own.ids::text[],
      not exists (select from register.actor as p left join register.source as s on s.id = p.source_id
        where p.id = any(own.ids) and s.origin is distinct from 'request') as "isRequested",
      (select coalesce(jsonb_agg(person order by email), '[]') from (
        select email, min(name) as name, min(role) as role, bool_or(role is null) as "isRequester" from (
          select p.email, p.name, m.role from people.mandate as m join people.person as p on p.id = m.person_id
          where m.organisation_id = any(own.ids) and p.email is not null
            and (m.ends_on is null or m.ends_on > ${civilDay(ctx.now())}::date)
          union all
          select c.email, c.name, null from register.contact as c
          join register.actor as p on p.id = c.actor_id join register.source as s on s.id = p.source_id
          where c.actor_id = any(own.ids) and c.deleted_at is null and c.email is not null and s.origin = 'request'
        ) as found group by email) as person) as people
    from register.actor as a, lateral (
      select array_agg(id) as ids, min(rank) as rank from register.actor
      where (id = a.id or survivor_id = a.id) and register.holder(id) = a.id) as own
    where a.slug = any(${slugs}::text[]) and a.state = 'listed' and ${owned(ctx, 'a')} order by own.rank`.execute(
    ctx.db,
  );
  const [older, newer] = rows;
  return older && newer ? mergeNewcomers(older, newer) : [];
}
