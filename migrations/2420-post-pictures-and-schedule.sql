-- 2 for a text that may have tables and pictures.
alter table site.post_version add column syntax integer not null default 1 check (syntax in (1, 2));

-- A picture inside a text is sent before the text is saved. It belongs to a site, and the text describes it.
alter table site.post_image
  add column territory_id uuid references people.organisation (id),
  alter column post_id drop not null,
  alter column alt_fr drop not null,
  alter column alt_en drop not null,
  add constraint post_image_described check (num_nulls(post_id, alt_fr, alt_en) in (0, 3));

-- When a draft is to be published. A deleted post frees its address, and can be restored.
alter table site.post add column publish_at timestamptz, add column deleted_at timestamptz;
alter table site.post drop constraint post_slug_once;
create unique index post_slug_once on site.post (slug, territory_id) nulls not distinct where deleted_at is null;

-- Webhooks no longer follow drafts, which must not be announced as deleted.
delete from people.webhook_record
  where resource = 'post' and record_id in (select post_id::text from site.post_draft);

select journal.seal_table('site.post_version#2420', 'append-only', 'post_id, number', 'syntax');
select journal.seal_table('site.post_image#2420', 'mutable', 'id', 'territory_id');
select journal.seal_table('site.post#2420', 'mutable', 'id', 'publish_at, deleted_at');
select journal.seal_existing();
