-- When all of a territory's data was downloaded. The journal names the author.
create table register.download (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  at            timestamptz not null
);
create trigger download_only_added before update or delete or truncate on register.download
  for each statement execute function journal.refuse_change();
select journal.seal_table('register.download', 'append-only', 'id', 'territory_id, at');
select journal.seal_existing();
