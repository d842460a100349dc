create schema reports;

-- What the team chose and wrote. Its figures are read again at each preview, and publishing deletes the row.
create table reports.draft (
  territory_id  uuid not null references people.organisation (id),
  year          integer not null,
  settings      jsonb not null,
  constraint draft_once_a_year primary key (territory_id, year)
);

create table reports.edition (
  id             uuid primary key,
  territory_id   uuid not null references people.organisation (id),
  -- Counts the territory's editions of all years: the secrecy rules were checked against exactly those before it.
  rank           integer not null,
  year           integer not null,
  number         integer not null,
  settings       jsonb not null,
  content        jsonb not null,
  -- What this edition corrects; empty for the first.
  reason         text not null,
  pdf_fr_sha256  text not null,
  pdf_en_sha256  text not null,
  published_at   timestamptz not null,
  constraint edition_rank_once unique (territory_id, rank),
  constraint edition_number_once unique (territory_id, year, number)
);

create table reports.withdrawal (
  edition_id  uuid primary key references reports.edition (id),
  reason      text not null,
  at          timestamptz not null
);

create trigger only_added before update or delete or truncate on reports.edition
  for each statement execute function journal.refuse_change();
create trigger only_added before update or delete or truncate on reports.withdrawal
  for each statement execute function journal.refuse_change();

select journal.seal_table('reports.draft', 'mutable', 'territory_id, year', 'settings');
select journal.seal_table('reports.edition', 'append-only', 'id', 'territory_id, rank, year, number, settings, content, reason, pdf_fr_sha256, pdf_en_sha256, published_at');
select journal.seal_table('reports.withdrawal', 'append-only', 'edition_id', 'reason, at');
select journal.seal_existing();
