-- Logos uploaded together: the files read, then the logos that they replaced.
create table register.logo_batch (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  state         text not null check (state in ('draft', 'applied', 'undone')),
  files         jsonb not null,
  changes       jsonb not null
);
select journal.seal_table('register.logo_batch', 'mutable', 'id', 'territory_id, state, files, changes');
select journal.seal_existing();
