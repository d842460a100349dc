-- A Word file that was read for a draft: its parts, where each goes, and the versions of the answers that it wrote.
create table label.word_import (
  id uuid primary key,
  candidature_id uuid not null references label.candidature,
  state text not null check (state in ('draft', 'applied', 'undone')),
  file_name text not null,
  content jsonb not null,
  places jsonb not null,
  changes jsonb not null,
  at timestamptz not null,
  person_id uuid not null,
  mandate_id uuid not null
);

create index word_import_candidature on label.word_import (candidature_id, at);
