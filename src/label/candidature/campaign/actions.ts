import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { labelPermissions, supportPermissions } from '../../core/permissions.ts';
import type { Announcement, AnnouncementDraft } from './rules.ts';

export function saveAnnouncement(
  ctx: Ctx,
  candidatureId: string,
  draft: AnnouncementDraft,
): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: null,
    events: { event: 'candidature_page.saved', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      await sql`insert into label.announcement (candidature_id, draft) values (${candidatureId}, ${JSON.stringify(draft)}::jsonb)
        on conflict (candidature_id) do update set draft = excluded.draft`.execute(tx);
      return ok(null);
    },
  });
}

/** Null takes the page down. */
export function publishAnnouncement(
  ctx: Ctx,
  candidatureId: string,
  content: Announcement | null,
): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: null,
    events: {
      event: content ? 'candidature_page.published' : 'candidature_page.withdrawn',
      subject: `label/draft/${candidatureId}`,
    },
    work: async (tx) => {
      await sql`update label.announcement
        set published = ${content && JSON.stringify(content)}::jsonb, published_at = ${content && ctx.now()}
        where candidature_id = ${candidatureId}`.execute(tx);
      return ok(null);
    },
  });
}
