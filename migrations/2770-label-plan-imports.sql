-- An import of a plan from a spreadsheet: the records that it changed, before and after, so that it can be undone.
create table label.plan_import (
  id             uuid primary key,
  candidature_id uuid not null references label.candidature (id),
  file_name      text not null,
  changes        jsonb not null,
  is_undone      boolean not null default false,
  at             timestamptz not null
);

create index plan_import_candidature on label.plan_import (candidature_id, at);
