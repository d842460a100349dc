-- Visitors read the latest version of a page that is not a draft.
alter table site.page_version add column draft boolean not null default false;

-- The image files of a page. Its versions say where each is shown, and with what description.
create table site.page_image (
  id            uuid primary key,
  territory_id  uuid references people.organisation (id),
  page          text not null,
  sha256        text not null check (sha256 ~ '^[0-9a-f]{64}$'),
  constraint page_image_once unique nulls not distinct (sha256, territory_id, page)
);
create trigger page_image_only_added before update or delete or truncate on site.page_image
  for each statement execute function journal.refuse_change();

select journal.seal_table('site.page_version#2', 'append-only', 'territory_id, page, number', 'draft');
select journal.seal_table('site.page_image', 'append-only', 'id', 'territory_id, page, sha256');
select journal.seal_existing();
