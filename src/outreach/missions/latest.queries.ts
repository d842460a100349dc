import { sql } from 'kysely';
import type { FindCohorts } from '#register/public.ts';
import { listMissions } from './queries.ts';
import { joinedProfiles } from './siren-profiles.queries.ts';

/** By slug, the name of the latest real mission that each of these organisations is in. */
export const latestMissionNames: FindCohorts = async (ctx, slugs) => {
  const { rows } = await sql<{ mission: string; slug: string }>`
    select mission, kept.slug from ${joinedProfiles}
    join register.actor as a on a.slug = actor join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where kept.slug = any(${slugs}::text[])`.execute(ctx.db);
  const byMission = Map.groupBy(rows, (row) => row.mission);
  const missions = (await listMissions(ctx)).filter((one) => one.standing !== 'rehearsal').reverse();
  return new Map(
    missions.flatMap(({ slug, name }) => (byMission.get(slug) ?? []).map((row) => [row.slug, name])),
  );
};
