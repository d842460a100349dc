-- The one link that sets an empty instance up. Each start replaces it until it has been used.
create table site.set_up_link (
  single      boolean primary key default true check (single),
  token_hash  text not null,
  created_at  timestamptz not null,
  used_at     timestamptz
);

-- Without a row, the instance runs everything in Europe/Paris.
create table site.settings (
  single     boolean primary key default true check (single),
  time_zone  text not null,
  runs       jsonb not null
);

-- In the tables below, a null territory means the instance itself.
create table site.identity (
  territory_id  uuid references people.organisation (id),
  content       jsonb not null,
  constraint identity_once unique nulls not distinct (territory_id)
);

create table site.page_version (
  territory_id  uuid references people.organisation (id),
  page          text not null check (page in ('home', 'territory', 'programme', 'legal', 'privacy')),
  number        integer not null check (number > 0),
  at            timestamptz not null,
  content       jsonb not null,
  constraint page_version_once unique nulls not distinct (territory_id, page, number)
);
create trigger page_version_only_added before update or delete or truncate on site.page_version
  for each statement execute function journal.refuse_change();

-- An existing post goes to the territory under whose mandate it was published, else to the main one.
alter table site.post add column territory_id uuid references people.organisation (id);
update site.post set territory_id = coalesce(
  (select mandate.organisation_id
     from journal.entry join people.mandate on mandate.id = entry.mandate_id
    where entry.subject = 'site/post/' || post.id and entry.event = 'post.published' limit 1),
  (select organisation_id from people.main_organisation where kind = 'territory'));
alter table site.post drop constraint post_slug_once;
alter table site.post add constraint post_slug_once unique nulls not distinct (slug, territory_id);
