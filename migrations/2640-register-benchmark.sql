-- What a list that covers the country counts in each commune. It holds no name.
create table register.benchmark (
  id uuid primary key,
  territory_id uuid not null references people.organisation (id),
  -- Null for the example's invented list. The row of a draft is not read.
  import_id uuid constraint benchmark_of_import unique references register.import (id),
  -- The imports of the list's earlier versions, the last first.
  replaces uuid[] not null,
  source jsonb not null,
  is_public boolean not null,
  -- Null for a list's next version that does not cover the country.
  counts jsonb,
  -- The amounts in its sums that are about organisations of the directory, which may be hidden later.
  amounts jsonb not null default '[]'
);

-- The places that the team chose to compare the territory with. Empty or null: they are proposed by population.
alter table register.perimeter add column peers text[];

select journal.seal_table('register.benchmark', 'mutable', 'id', 'territory_id, import_id, replaces, source, is_public, counts, amounts');
select journal.seal_table('register.perimeter#2', 'mutable', 'territory_id', 'peers');
select journal.seal_existing();
