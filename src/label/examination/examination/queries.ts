import type { Ctx } from '#kit/context/ctx.ts';
import { type TeamMember, teamOf } from '#people/public.ts';
import { teamMemberIds } from '../../candidature/candidatures/membership.queries.ts';

/** Who may be the contact of a candidature today (LBL-08): those who hold a mandate of the programme's office, its own team excepted. */
export async function officePeople(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
  candidatureId: string,
): Promise<readonly TeamMember[]> {
  const team = await teamOf(ctx, organisationId);
  const candidates = await teamMemberIds(ctx, candidatureId);
  return team.filter((one) => one.role === 'programme_office' && !candidates.includes(one.personId));
}
