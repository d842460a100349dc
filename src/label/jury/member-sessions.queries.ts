import { sql } from 'kysely';
import { followedSubjects, insideReader } from '#council/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';

export interface MemberSession {
  readonly slug: string;
  readonly title: Said;
  /** For a member of a formal sitting who has accepted no invitation: the subjects that they were convened for. */
  readonly convenedFor: readonly string[] | null;
}

/** The sessions that this expert sits in, the latest first. */
export async function memberSessions(ctx: Pick<Ctx, 'db'>, viewer: Viewer): Promise<MemberSession[]> {
  const inside = insideReader(viewer);
  const followed = inside ? await followedSubjects(ctx, inside) : [];
  const { rows } = await sql<{ slug: string; title: Said; hasAccepted: boolean }>`
    with accepted as (
      select session_id from label.jury_invitation as invitation
      join label.jury_answer as answer on answer.invitation_id = invitation.id
      where expert_id = ${viewer.personId}::uuid and ended_at is null and answer.answer = 'accepted')
    select slug, jsonb_build_object('fr', title_fr, 'en', title_en) as title,
      id in (select session_id from accepted) as "hasAccepted"
    from label.session
    where id in (select session_id from accepted) or id in (
      select session_id from label.session_candidature
      where 'label/candidature/' || candidature_id = any(${followed}::text[]))
    order by at desc, slug`.execute(ctx.db);
  return rows.map(({ hasAccepted, ...session }) => ({
    ...session,
    convenedFor: hasAccepted ? null : followed,
  }));
}
