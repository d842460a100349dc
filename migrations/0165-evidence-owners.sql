-- Indicators (with their figures) and sources belong to a territory or a programme office.
-- No owner: published by Totem from an accepted funding report; no form changes those.
alter table evidence.indicator
  add column owner_id uuid references people.organisation (id),
  drop constraint indicator_slug;
create unique index indicator_slug on evidence.indicator (owner_id, slug);
create unique index indicator_unowned_slug on evidence.indicator (slug) where owner_id is null;

alter table evidence.source
  add column owner_id uuid references people.organisation (id),
  -- A document that its owner holds and that has no public address.
  add column internal boolean not null default false,
  add constraint source_internal_has_no_url check (not internal or url is null);

-- Before this migration only the example and funding reports wrote here.
update evidence.indicator i
set owner_id = (
  select id from people.organisation
  where slug = case
    when i.slug in ('dossiers-premiere-vague', 'metropoles-labellisees-2014', 'fonds-d-acceleration', 'promotion-internationale')
    then 'mission-french-tech' else 'digital-grenoble' end)
where exists (select from evidence.figure f where f.indicator_id = i.id and f.added_by = 'system/example');
update evidence.source
set owner_id = (select id from people.organisation where slug = 'digital-grenoble')
where key <> 'rapport-' || id;

create table evidence.figure_withdrawal (
  figure_id     uuid constraint figure_withdrawn_once primary key references evidence.figure (id),
  reason        text not null,
  withdrawn_at  timestamptz not null,
  withdrawn_by  text not null
);

create table evidence.event_withdrawal (
  event_id      uuid constraint event_withdrawn_once primary key references evidence.event (id),
  withdrawn_at  timestamptz not null,
  withdrawn_by  text not null
);

create trigger figure_withdrawal_only_added before update or delete or truncate on evidence.figure_withdrawal
  for each statement execute function journal.refuse_change();
create trigger event_withdrawal_only_added before update or delete or truncate on evidence.event_withdrawal
  for each statement execute function journal.refuse_change();
