-- A candidature's plan. Its funding lines and targets are the candidature's commitments.
create table label.plan (
  candidature_id uuid primary key references label.candidature (id),
  ambition       text not null default '',
  first_year     integer,
  last_year      integer,
  priorities     jsonb not null default '[]',
  -- What the plan adds to each commitment, by the commitment's id: its years, its action, its stated state.
  details        jsonb not null default '{}',
  constraint plan_years check ((first_year is null) = (last_year is null) and first_year <= last_year)
);

create table label.plan_action (
  candidature_id   uuid not null references label.candidature (id),
  id               uuid not null,
  position         integer not null,
  title            text not null check (btrim(title) <> ''),
  description      text not null,
  priority         text,
  lead             text,
  starts           evidence.partial_date,
  ends             evidence.partial_date,
  -- Cents: the total, which may be unknown, and the part of each year.
  cost             jsonb not null,
  is_running_costs boolean not null,
  finding          jsonb,
  -- A removed action can be brought back.
  removed_at       timestamptz,
  primary key (candidature_id, id)
);

-- Every reading of commitments looks for withdrawals, and each saved amount of a plan adds a correction.
create index correction_withdrawn on evidence.correction (kind, record_id) where action = 'withdrawn';

select journal.seal_table('label.plan', 'mutable', 'candidature_id', 'ambition, first_year, last_year, priorities, details');
select journal.seal_table('label.plan_action', 'mutable', 'candidature_id, id',
  'position, title, description, priority, lead, starts, ends, cost, is_running_costs, finding, removed_at');
select journal.seal_existing();
