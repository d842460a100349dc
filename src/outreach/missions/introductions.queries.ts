import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { FindMissions } from '#register/public.ts';
import { listMissions } from './queries.ts';
import { joinedProfiles } from './siren-profiles.queries.ts';

/** The territory's own missions, and those of the programme that one of its organisations joined. */
export const missionsForIntroductions: FindMissions = async (ctx: Ctx) => {
  const territoryId = ctx.territory?.id ?? null;
  const { rows } = await sql<{ mission: string }>`
    select mission from ${joinedProfiles} join register.actor on slug = actor
    where territory_id = ${territoryId}`.execute(ctx.db);
  const joined = new Set(rows.map((row) => row.mission));
  return (await listMissions(ctx)).filter(
    ({ owner, isProgrammes, slug }) => owner?.id === territoryId || (isProgrammes && joined.has(slug)),
  );
};
