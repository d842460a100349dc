-- Monthly totals, with nothing about a reader. A profile is named by its actor, any other page by its path.
create table register.page_view (
  id uuid primary key default gen_random_uuid(),
  territory_id uuid not null references people.organisation,
  month text not null check (month ~ '^\d{4}-\d{2}$'),
  path text,
  actor_id uuid references register.actor on delete cascade,
  lang text not null check (lang in ('fr', 'en')),
  -- `in_booklet`: a booklet of several companies included this one.
  kind text not null check (kind in ('view', 'booklet', 'in_booklet')),
  count integer not null check (count > 0),
  check ((path is null) <> (actor_id is null)),
  constraint page_view_once unique nulls not distinct (territory_id, month, path, actor_id, lang, kind)
);

create index page_view_actor on register.page_view (actor_id);
