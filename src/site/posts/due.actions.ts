import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { liftWithdrawal } from './actions.ts';
import { isHeld } from './queries.ts';

/** Each gets a journal entry, which renews the cached pages and wakes the webhooks. */
export async function publishDuePosts(ctx: Ctx): Promise<void> {
  const due = sql<{ id: string; at: Date }>`
    select id, publish_at as at from site.post
    where publish_at <= ${ctx.now()} and deleted_at is null and not ${isHeld}`;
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
