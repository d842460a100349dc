-- Calls that give a seat in a mission, a place in a cohort or a name on a list.
create table outreach.call (
  id             uuid primary key,
  slug           text not null constraint call_slug unique check (slug ~ '^[a-z0-9-]+$'),
  -- A territory, or the programme office.
  owner_id       uuid not null references people.organisation (id),
  title          jsonb not null,
  text           jsonb not null,
  opens_on       date not null,
  closes_on      date not null check (closes_on >= opens_on),
  places         integer not null check (places > 0),
  prize          text not null check (prize in ('mission', 'cohort', 'list')),
  mission        text references outreach.mission (slug),
  state          text not null check (state in ('draft', 'published', 'cancelled')),
  cancel_reason  text,
  -- Since when the winners are public.
  results_at     timestamptz,
  -- The questionnaire as its editor holds it.
  working_copy   jsonb not null,
  check ((prize = 'mission') = (mission is not null)),
  check ((state = 'cancelled') = (cancel_reason is not null))
);

create table outreach.call_version (
  call_id        uuid not null references outreach.call (id),
  version        integer not null check (version > 0),
  questionnaire  jsonb not null,
  at             timestamptz not null,
  primary key (call_id, version)
);

create table outreach.application (
  id               uuid primary key,
  call_id          uuid not null references outreach.call (id),
  -- Null when the team files for a company of the register. Mail then goes to contact_email, which an erasure empties.
  organisation_id  uuid references people.organisation (id),
  contact_email    text check (contact_email = lower(contact_email)),
  actor_id         uuid references register.actor (id),
  -- The team said that it is none of the organisations that look like it.
  is_outside       boolean not null default false,
  -- The waiting list is jury.waiting: an application stays 'filed' while it is on it.
  state            text not null check (state in ('draft', 'filed', 'chosen', 'refused', 'withdrawn', 'renounced')),
  number           integer check (number > 0),
  name             text not null,
  siret            text check (siret ~ '^\d{14}$'),
  -- Of the questionnaire, under which the draft was saved or the answers were filed.
  version          integer not null,
  draft            jsonb not null default '{}',
  answers          jsonb not null default '{}',
  -- [{name, siret, version, answers}]: what each correction replaced.
  earlier          jsonb not null default '[]',
  reason           text not null default '',
  -- Under which it was put in the mission or the cohort: an actor's slug, or 'siren:' and a SIREN.
  seat             text,
  filed_at         timestamptz,
  changed_at       timestamptz not null,
  foreign key (call_id, version) references outreach.call_version (call_id, version),
  constraint place_application_once unique (organisation_id, call_id),
  unique (call_id, number),
  check ((state = 'draft') = (number is null) and (number is null) = (filed_at is null))
);
create index application_actor on outreach.application (actor_id);

-- These two have the columns of funding.request and funding.request_turn: the same code reads and writes both.
create table outreach.request (
  id              uuid primary key,
  application_id  uuid not null references outreach.application (id),
  number          integer not null check (number > 0),
  reason          text not null check (reason in ('question', 'incorrect', 'missing')),
  item            text,
  about           text,
  clock           text,
  state           text not null check (state in ('asked', 'answered', 'resolved')),
  due             date,
  resolution      text check (resolution in ('modification', 'explanation', 'withdrawn')),
  resolved_at     timestamptz,
  at              timestamptz not null,
  person_id       uuid not null,
  mandate_id      uuid not null,
  unique (application_id, number),
  check ((state = 'resolved') = (resolution is not null) and (resolution is null) = (resolved_at is null))
);

create table outreach.request_turn (
  id          uuid primary key,
  request_id  uuid not null references outreach.request (id),
  number      integer not null check (number > 0),
  kind        text not null check (kind in ('asked', 'explained', 'corrected', 'resolved')),
  said        text not null check (length(said) <= 5000),
  version     integer,
  due         date,
  at          timestamptz not null,
  person_id   uuid not null,
  mandate_id  uuid not null,
  unique (request_id, number)
);

create trigger only_added before update or delete or truncate on outreach.call_version
  for each statement execute function journal.refuse_change();
create trigger only_added before update or delete or truncate on outreach.request_turn
  for each statement execute function journal.refuse_change();

select journal.seal_table('outreach.call', 'mutable', 'id', 'slug, owner_id, title, text, opens_on, closes_on, places, prize, mission, state, cancel_reason, results_at, working_copy');
select journal.seal_table('outreach.call_version', 'append-only', 'call_id, version', 'questionnaire, at');
select journal.seal_table('outreach.application', 'mutable', 'id', 'call_id, organisation_id, actor_id, is_outside, state, number, name, siret, version, draft, answers, earlier, reason, seat, filed_at, changed_at');
select journal.seal_table('outreach.request', 'mutable', 'id', 'application_id, number, reason, item, about, clock, state, due, resolution, resolved_at, at, person_id, mandate_id');
select journal.seal_table('outreach.request_turn', 'append-only', 'id', 'request_id, number, kind, said, version, due, at, person_id, mandate_id');
select journal.seal_existing();
