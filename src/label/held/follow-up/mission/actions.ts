import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsPerson } from '#kit/db/mentions.ts';
import { those } from '#kit/http/route-line.ts';
import { confirmResolution } from '../../../candidature/commitments/resolution.actions.ts';
import { lifePermissions } from '../../../core/permissions.ts';
import type { LocalTeam } from './queries.ts';

export async function storeLocalTeam(tx: Tx, candidatureId: string, team: LocalTeam): Promise<void> {
  const { leaderName, leaderTitle, leaderSince, building, source } = team;
  await sql`insert into label.local_team (candidature_id, leader_name, leader_title, leader_since, building_slug, source)
    values (${candidatureId}, ${leaderName}, ${leaderTitle}, ${leaderSince}, ${building},
      ${source && JSON.stringify(source)}::text::jsonb)
    on conflict (candidature_id) do update set leader_name = excluded.leader_name, leader_title = excluded.leader_title,
      leader_since = excluded.leader_since, building_slug = excluded.building_slug, source = excluded.source`.execute(
    tx,
  );
}

interface MissionEdit {
  readonly team: LocalTeam;
  /** Those that change. A null resolution says that none voted the commitment. */
  readonly citations: readonly { readonly commitment: string; readonly resolution: string | null }[];
  readonly once: string;
}

/** The caller checks that the candidature, the commitments and the resolutions are the author's to change. */
export function saveMission(
  ctx: Ctx,
  candidatureId: string,
  { team, citations, once }: MissionEdit,
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: those(lifePermissions, 'follow-up.write'),
    once,
    events: { event: 'local_team.saved', subject: `label/draft/${candidatureId}`, data: { citations } },
    work: async (tx) => {
      await storeLocalTeam(tx, candidatureId, team);
      for (const { commitment, resolution } of citations) await confirmResolution(tx, commitment, resolution);
      return ok(null);
    },
  });
}

/** The name stays where a namesake belongs to the territory's team. */
export async function eraseLeaderName(tx: Tx, person: ErasedPerson): Promise<void> {
  const isNamesakes = sql`candidature_id in (
    select c.id from label.candidature as c join people.mandate as m using (organisation_id)
    join people.person as p on p.id = m.person_id where p.email = any(${person.namesakes}::text[]))`;
  await sql`update label.local_team set leader_name = null where ${mentionsPerson(sql`leader_name`, person, isNamesakes)}`.execute(
    tx,
  );
}
