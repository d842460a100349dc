-- A territory's switch for the search of open data, and the companies that it looks for.
create table register.discovery (
  territory_id  uuid primary key references people.organisation (id),
  enabled       boolean not null,
  criteria      jsonb not null
);

-- How far each part of the search has come. The rows exist only while the switch is on.
create table register.discovery_step (
  territory_id  uuid not null references register.discovery (territory_id),
  step          text not null check (step in ('companies', 'ratios', 'bodacc', 'units')),
  -- Null between two runs.
  progress      jsonb,
  next_at       timestamptz not null,
  -- Set by the process that works on the step; a batch is stored only if it is still the same.
  lease         text,
  failure       text,
  failures      integer not null default 0,
  finished_at   timestamptz,
  primary key (territory_id, step)
);

-- What open data proposes. It names a SIREN and no profile, so it follows merges and corrections.
create table register.finding (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  key           text not null,
  -- Null once the search stops finding the company. The row stays, so that a dismissal lasts.
  content       jsonb,
  read_on       date not null,
  -- When the search of companies last found it; null for anything else.
  seen_at       timestamptz,
  state         text not null check (state in ('waiting', 'accepted', 'dismissed')),
  -- Its decision, and what that wrote.
  undo          jsonb,
  constraint finding_once unique (territory_id, key)
);

select journal.seal_table('register.discovery', 'mutable', 'territory_id', 'enabled, criteria');
select journal.seal_existing();
