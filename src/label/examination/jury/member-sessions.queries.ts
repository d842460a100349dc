import { sql } from 'kysely';
import { followedSubjects, insideReader } from '#council/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import type { Viewer } from '#kit/context/viewer.ts';

export interface MemberSession {
  readonly slug: string;
  readonly title: Said;
  /** For a member of a formal sitting who has accepted no invitation: the subjects that they were convened for. */
  readonly convenedFor: readonly string[] | null;
}

/** The sessions whose briefing this expert may read, the latest first. */
export async function memberSessions(ctx: Pick<Ctx, 'db'>, viewer: Viewer): Promise<MemberSession[]> {
  const inside = insideReader(viewer);
  const followed = inside ? await followedSubjects(ctx, inside) : [];
  const { rows } = await sql<{ id: string; slug: string; title: Said; hasAccepted: boolean }>`
    with accepted as (
      select session_id from label.jury_invitation as invitation
      join label.jury_answer as answer on answer.invitation_id = invitation.id
      where expert_id = ${viewer.personId}::uuid and ended_at is null and answer.answer = 'accepted')
    select id, slug, jsonb_build_object('fr', title_fr, 'en', title_en) as title,
      id in (select session_id from accepted) as "hasAccepted"
    from label.session
    where id in (select session_id from accepted) or id in (
      select session_id from label.session_candidature
      where 'label/candidature/' || candidature_id = any(${followed}::text[]))
    order by at desc, slug`.execute(ctx.db);
  const sessions: MemberSession[] = [];
  for (const { id, hasAccepted, ...session } of rows)
    if (await hasMemberBriefing(ctx, id))
      sessions.push({ ...session, convenedFor: hasAccepted ? null : followed });
  return sessions;
}

/** In a session that was opened before release 0.9, experts wrote reviews that the others could not read. That stays so. */
export async function hasMemberBriefing(ctx: Pick<Ctx, 'db'>, sessionId: string): Promise<boolean> {
  const { rows } = await sql<{ at: Date }>`select at from label.session where id = ${sessionId}`.execute(
    ctx.db,
  );
  return !(await issuedBefore09(ctx, present(rows[0], 'the session exists').at));
}
