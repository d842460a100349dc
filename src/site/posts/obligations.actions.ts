import { sql } from 'kysely';
import { changedNames, type Obligation, recordedIds } from '#kit/context/obligations.ts';

/** A post or a page that was unpublished or deleted after the backup comes back unpublished. */
export const withdrawnPosts: Obligation = {
  name: 'site.post_withdrawal',
  label: { fr: 'Actualité ou page', en: 'Post or page' },
  kind: 'hidden',
  rows: () => sql`select id from site.post
    where deleted_at is not null or kind = 'deleted_page' or id in (select post_id from site.post_withdrawal)`,
  apply: (tx, rows, ctx) =>
    changedNames(
      tx,
      sql`insert into site.post_withdrawal (post_id, at, reason) select id, ${ctx.now()}, '' from site.post
        where deleted_at is null and kind <> 'deleted_page' and id in ${recordedIds(rows)} on conflict do nothing
        returning (select coalesce(address, slug) from site.post where id = post_id) as name`,
    ),
};

/** A page's PDF that was removed or replaced after the backup is removed again. */
export const removedDocuments: Obligation = {
  name: 'site.post.documents',
  label: { fr: 'PDF d’une page', en: 'Page’s PDF' },
  kind: 'hidden',
  listsWhatRemains: true,
  rows: () =>
    sql`select id, jsonb_path_query_array(documents, '$[*].sha256') as kept from site.post where documents is not null`,
  apply: (tx, rows) =>
    changedNames(
      tx,
      sql`update site.post set documents = jsonb_path_query_array(documents, '$[*] ? (@.sha256 == $kept[*])', to_jsonb(recorded) - 'id')
        from jsonb_to_recordset(${rows}) as recorded (id uuid, kept jsonb)
        where post.id = recorded.id and not kept @> jsonb_path_query_array(documents, '$[*].sha256') returning address as name`,
    ),
};
