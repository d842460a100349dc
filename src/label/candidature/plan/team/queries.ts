import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { findScope } from '#people/public.ts';
import { findActor, survivorOf } from '#register/public.ts';
import type { Plan, PlanPlace } from '../../../model/plan.rules.ts';

interface Row {
  readonly name: string | null;
  readonly title: string | null;
  readonly since: PartialDate | null;
  readonly building: string | null;
  readonly organisationId: string;
}

async function readPlace(ctx: Pick<Ctx, 'db'>, { building, organisationId }: Row): Promise<PlanPlace | null> {
  const territory = building && (await findScope(ctx, 'territory', organisationId));
  if (!building || !territory) return null;
  const reader = { db: ctx.db, territory };
  const profile = await findActor(reader, (await survivorOf(reader, building)) ?? building);
  return (
    profile && { name: profile.actor.name, squareMetres: null, opening: null, provider: null, picture: null }
  );
}

export async function readTeamAndPlace(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<Pick<Plan, 'posts' | 'place'>> {
  const { rows } = await sql<Row>`
    select leader_name as name, leader_title as title, leader_since as since, building_slug as building,
      organisation_id as "organisationId"
    from label.local_team join label.candidature on id = candidature_id where id = ${candidatureId}`.execute(
    ctx.db,
  );
  const [row] = rows;
  if (!row) return { posts: [], place: null };
  const { name, title, since } = row;
  const leader = { id: candidatureId, line: '', isFilled: name !== null, since, name, portrait: null };
  return { posts: title === null ? [] : [{ ...leader, title }], place: await readPlace(ctx, row) };
}
