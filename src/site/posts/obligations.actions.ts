import { sql } from 'kysely';
import { changedRows, type Obligation, recordedIds } from '#kit/context/obligations.ts';

/** A post or a page that was unpublished or deleted after the backup comes back unpublished. */
export const withdrawnPosts: Obligation = {
  name: 'site.post_withdrawal',
  kind: 'hidden',
  rows: () => sql`select id from site.post
    where deleted_at is not null or id in (select post_id from site.post_withdrawal)`,
  apply: (tx, rows, ctx) =>
    changedRows(
      tx,
      sql`insert into site.post_withdrawal (post_id, at, reason) select id, ${ctx.now()}, '' from site.post
        where deleted_at is null and id in ${recordedIds(rows)} on conflict do nothing`,
    ),
};
