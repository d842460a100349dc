import { sql } from 'kysely';
import type { CompanyGroup } from '#kit/context/company-groups.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listMissions } from '../missions/queries.ts';
import { joinedProfiles } from '../missions/siren-profiles.queries.ts';

/** The real missions that have a delegate in this territory, whoever runs them. */
export async function delegationGroups(ctx: Ctx): Promise<CompanyGroup[]> {
  if (!ctx.territory) return [];
  const { rows } = await sql<{ mission: string; ranks: number[] }>`
    select mission, jsonb_agg(distinct kept.rank) as ranks from ${joinedProfiles}
    join register.actor as a on a.slug = actor join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where kept.territory_id = ${ctx.territory.id} group by mission`.execute(ctx.db);
  if (rows.length === 0) return [];
  return (await listMissions(ctx)).flatMap(({ slug, name, standing }) => {
    const row = rows.find(({ mission }) => mission === slug);
    return row && standing !== 'rehearsal' ? { slug, name, ranks: row.ranks } : [];
  });
}
