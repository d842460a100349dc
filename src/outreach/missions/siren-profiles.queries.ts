// A delegate that was added by its SIREN follows the profile that has it today.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/**
 * SQL for the slug of that profile, a public one first. A company that a territory or an award's holder added ignores what
 * other territories hide: they may neither change the mission nor show through it.
 */
export function profileOfSiren(
  siren: RawBuilder<unknown>,
  ownerId: RawBuilder<unknown>,
): RawBuilder<string | null> {
  const isPublic = sql`(kept.state = 'listed' and kept.visibility = 'public')`;
  const isHidden = sql`(kept.state <> 'withdrawn' and kept.visibility = 'team' or kept.id in (select actor_id from register.actor_left))`;
  return sql`(select kept.slug from register.actor as a join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where a.siren = ${siren} and (${isPublic} or ${isHidden} and kept.territory_id = coalesce(${ownerId}, kept.territory_id))
    order by kept.territory_id = ${ownerId} desc, ${isPublic} desc, kept.rank limit 1)`;
}

/** The table `joined (mission, actor)`: the slugs in each delegation, however they were added. An odd turn joins, an even one leaves. */
export const joinedProfiles: RawBuilder<unknown> = sql`(
  select mission, actor from outreach.delegate_turn group by mission, actor having max(turn) % 2 = 1
  union select mission, ${profileOfSiren(sql`t.siren`, sql`coalesce(t.team_id, m.owner_id)`)}
  from (select distinct on (mission, siren) * from outreach.company_turn order by mission, siren, turn desc) as t
  join outreach.mission as m on m.slug = t.mission where turn % 2 = 1) as joined`;

export async function hasProfile({ db }: Ctx, siren: string, ownerId: string | null): Promise<boolean> {
  const { rows } =
    await sql`select 1 where ${profileOfSiren(sql`${siren}`, sql`${ownerId}::uuid`)} is not null`.execute(db);
  return rows.length > 0;
}

/** Whether this territory has a team-only profile with this name, slug or SIREN. */
export async function isTeamOnly(
  { db }: Ctx,
  territoryId: string,
  { name, slug, siren }: Readonly<Record<'name' | 'slug' | 'siren', string | null>>,
): Promise<boolean> {
  const { rows } =
    await sql`select 1 from register.actor as a join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where a.territory_id = ${territoryId} and kept.state = 'listed' and kept.visibility = 'team'
      and (a.siren = ${siren} or a.slug = ${slug}
        or register.plain(a.name) = register.plain(${name}) and (a.siren <> ${siren}) is not true) limit 1`.execute(
      db,
    );
  return rows.length > 0;
}
