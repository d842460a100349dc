// Schedules, deletes and restores posts.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { record } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import type { SaveRefusal } from '../core/editor.actions.ts';
import { sitePermissions } from '../core/permissions.ts';
import { liftWithdrawal, ownSlug } from './actions.ts';

type Refusal = Fault<'ALREADY_PUBLISHED' | 'ADDRESS_REUSED'> | SaveRefusal;
type Changed = Promise<Result<string, Refusal>>;

const allowed = those(sitePermissions, 'post.write');

/** Sets when a draft is to be published. With null it stays a draft. */
export async function schedulePost(ctx: Ctx, viewer: Viewer, id: string, at: Date | null): Changed {
  const slug = await ownSlug(ctx, viewer, id);
  return runAction<string, Refusal>(ctx, {
    allowed,
    once: null,
    events: { event: at ? 'post.scheduled' : 'post.unscheduled', subject: `site/post/${id}` },
    work: async (tx) => {
      // Read after the post's row is locked, since it may be being published.
      await sql`update site.post set publish_at = ${at} where id = ${id}`.execute(tx);
      const { rows } = await sql`select from site.post_draft where post_id = ${id}`.execute(tx);
      return rows.length > 0 ? ok(slug) : refuse({ field: null, code: 'ALREADY_PUBLISHED' });
    },
  });
}

/** Deletes a post at this time, or with null restores it as it was. */
export async function setDeleted(ctx: Ctx, viewer: Viewer, id: string, at: Date | null): Changed {
  const slug = await ownSlug(ctx, viewer, id);
  return runAction<string, Refusal>(ctx, {
    allowed,
    once: null,
    events: { event: at ? 'post.deleted' : 'post.restored', subject: `site/post/${id}` },
    work: async (tx) => {
      // A time that passed while it was deleted must not publish it unasked.
      const { rows } = await sql`update site.post
        set deleted_at = ${at}, publish_at = case when publish_at > ${ctx.now()} then publish_at end
        where id = ${id} and (deleted_at is null) = ${at !== null} returning id`.execute(tx);
      return rows.length > 0 ? ok(slug) : refuse({ field: null, code: 'ALREADY_DONE' });
    },
    constraints: { post_slug_once: { field: null, code: 'ADDRESS_REUSED' } },
  });
}

/** Each gets a journal entry, which renews the cached pages and wakes the webhooks. */
export async function publishDuePosts(ctx: Ctx): Promise<void> {
  const due = sql<{ id: string; at: Date }>`
    select id, publish_at as at from site.post where publish_at <= ${ctx.now()} and deleted_at is null`;
  for (const { id } of (await due.execute(ctx.db)).rows)
    await record<null, 'NOT_DUE'>(
      ctx,
      { event: 'post.published', subject: `site/post/${id}` },
      async (tx) => {
        const [post] = (await sql<{ at: Date }>`${due} and id = ${id} for update`.execute(tx)).rows;
        return post && (await liftWithdrawal(tx, { id, draft: true }, post.at))
          ? ok(null)
          : refuse('NOT_DUE');
      },
    );
}
