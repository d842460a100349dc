-- A batch made in the team's table: a cell, a paste or a bulk action. It holds private values, so only the team reads it.
create table register.change (
  id            uuid primary key,
  rank          bigint generated always as identity,
  territory_id  uuid not null references people.organisation (id),
  at            timestamptz not null,
  mandate_id    uuid not null references people.mandate (id),
  -- [{"actorId", "key", "before", "value"}]
  cells         jsonb not null,
  -- How many cells were edited, and how many organisations added, archived, restored or confirmed.
  counts        jsonb not null,
  undone_at     timestamptz,
  undone_by     uuid references people.mandate (id),
  -- The cells that the undo left alone, because they had changed since: [{"actorId", "key"}]
  skipped       jsonb not null default '[]',
  constraint change_undone check ((undone_at is null) = (undone_by is null))
);
create index change_latest on register.change (territory_id, rank);

-- A view of the team's table is never public.
alter table register.saved_view drop constraint saved_view_picture_check;
alter table register.saved_view add constraint saved_view_picture_check
  check (picture in ('list', 'map', 'landscape', 'graph', 'timeline', 'dashboard', 'table'));

select journal.seal_table('register.change', 'mutable', 'id', 'rank, territory_id, at, mandate_id, cells, counts, undone_at, undone_by, skipped');
select journal.seal_existing();
