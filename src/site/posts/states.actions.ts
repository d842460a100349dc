// Schedules, deletes and restores posts.
import { sql } from 'kysely';
import { type EachResult, runAction, runForEach } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import type { SaveRefusal } from '../core/editor.actions.ts';
import { sitePermissions } from '../core/permissions.ts';
import { ownSlug, republishPost, unpublishPost } from './actions.ts';
import type { Post } from './queries.ts';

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

export type Change = 'publish' | 'unpublish' | 'delete' | 'restore';

/** Changes all these posts, or none. Those that are deleted share the time `at`. */
export function changePosts(
  ctx: Ctx,
  viewer: Viewer,
  posts: readonly Post[],
  change: Change,
  at: Date,
): Promise<EachResult<Post, Refusal>> {
  return runForEach(ctx, posts, (joined, post): Changed => {
    if (change === 'publish') return republishPost(joined, viewer, post);
    if (change === 'unpublish') return unpublishPost(joined, viewer, post.id, '');
    return setDeleted(joined, viewer, post.id, change === 'delete' ? at : null);
  });
}
