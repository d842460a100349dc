-- What a past year's results are counted from. The latest version of each directory counts.
create table network.year (
  -- A territory, for its own pages; the nil id for the office's network.
  owner_id     uuid not null,
  year         integer not null,
  version      integer not null,
  -- As in network.baseline.
  directory_id uuid not null,
  cause        text not null check (cause in ('new_year', 'deadline', 'office', 'removal')),
  -- Public.
  reason       text check (btrim(reason) <> ''),
  -- Its member and its label. Both are null for a directory that this version leaves out.
  subject      jsonb,
  content      jsonb,
  at           timestamptz not null,
  primary key (owner_id, year, version, directory_id),
  check ((subject is null) = (content is null))
);
create trigger year_only_added before update or delete or truncate on network.year
  for each statement execute function journal.refuse_change();

select journal.seal_table('network.year', 'append-only', 'owner_id, year, version, directory_id', 'cause, reason, subject, content, at');
select journal.seal_existing();
