-- What the team chose for a file: its content, sheet, header, columns, units and values. The last row of an import is its current
-- choice, and a territory's earlier rows are suggested for its next files.
create table register.import_choice (
  id            uuid primary key,
  rank          bigint not null generated always as identity,
  import_id     uuid not null references register.import (id),
  territory_id  uuid not null references people.organisation (id),
  choices       jsonb not null,
  at            timestamptz not null,
  mandate_id    uuid not null references people.mandate (id)
);
create index import_choice_territory on register.import_choice (territory_id, rank);
create index import_choice_import on register.import_choice (import_id, rank);
create trigger import_choice_only_added before update or delete or truncate on register.import_choice
  for each statement execute function journal.refuse_change();

select journal.seal_table('register.import_choice', 'append-only', 'id', 'rank, import_id, territory_id, choices, at, mandate_id');
select journal.seal_existing();
