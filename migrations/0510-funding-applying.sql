-- Tables that label calls and funding calls share.
create schema intake;

-- Permission for one organisation to submit after a call has closed. The last row counts; a null `until` withdraws it.
create table intake.late_filing (
  seq              bigint generated always as identity primary key,
  -- `label/call/<slug>` or `funding/call/<id>`.
  call             text not null,
  organisation_id  uuid not null references people.organisation (id),
  until            date,
  reason           text not null,
  at               timestamptz not null
);
create index late_filing_call on intake.late_filing (call, organisation_id);

-- Versions 2 and later of a call. Version 1 is its row in funding.call.
create table funding.call_version (
  call_id    uuid not null references funding.call (id),
  version    integer not null check (version > 1),
  title      jsonb not null,
  purpose    text not null check (purpose in ('accelerator', 'event_abroad', 'competition', 'project')),
  opens_on   date not null,
  closes_on  date check (closes_on >= opens_on),
  rules      jsonb not null,
  reason     text not null check (reason <> ''),
  at         timestamptz not null,
  constraint funding_call_version_once primary key (call_id, version)
);

alter table funding.application
  add column call_version integer not null default 1 check (call_version > 0),
  -- Answers to the call's own questions, by key.
  add column replies jsonb not null default '{}';

create or replace function funding.check_application() returns trigger language plpgsql as $$
declare v_rules jsonb;
begin
  select rules into v_rules from funding.call where id = new.call_id and new.call_version = 1
  union all select rules from funding.call_version where call_id = new.call_id and version = new.call_version;
  if v_rules is null and new.call_version > 1 then raise exception 'UNKNOWN_CALL_VERSION'; end if;
  if new.asked_cents > (v_rules -> 'tracks' -> new.track ->> 'maxCents')::bigint
    or new.asked_cents::numeric * 10000 > new.cost_cents * (v_rules ->> 'costShareMax')::numeric
  then raise exception 'OVER_THE_CALL'; end if;
  return new;
end $$;

-- The applicant's corrections. Readers lay the last `content` over the submitted row, which does not change.
create table funding.application_version (
  application_id  uuid not null references funding.application (id),
  version         integer not null check (version > 1),
  previous        jsonb not null,
  content         jsonb not null,
  at              timestamptz not null,
  primary key (application_id, version)
);

-- The form as it was typed. The application takes the draft's id, and with it the draft's documents.
create table funding.draft (
  id               uuid primary key,
  call_id          uuid not null references funding.call (id),
  organisation_id  uuid not null references people.organisation (id),
  fields           jsonb not null,
  at               timestamptz not null,
  unique (organisation_id, call_id)
);

-- A sign-up, or an invitation to join an organisation, until it is confirmed or expires.
create table funding.sign_up (
  id               uuid primary key,
  token_hash       text not null unique,
  call_id          uuid not null references funding.call (id),
  email            text not null,
  name             text not null,
  organisation     text not null,
  siret            text check (siret ~ '^[0-9]{14}$'),
  organisation_id  uuid references people.organisation (id),
  -- True on an instance that sends no mail: the call's manager confirms it.
  needs_approval   boolean not null,
  expires_at       timestamptz not null,
  check ((siret is null) <> (organisation_id is null))
);

-- The same columns as label.request and label.request_turn: the intake module reads and writes both pairs.
create table funding.request (
  id              uuid primary key,
  application_id  uuid not null references funding.application (id),
  number          integer not null check (number > 0),
  reason          text not null check (reason in ('question', 'incorrect', 'incomplete', 'outdated', 'missing')),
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

create table funding.request_turn (
  id          uuid primary key,
  request_id  uuid not null references funding.request (id),
  number      integer not null check (number > 0),
  kind        text not null check (kind in ('asked', 'explained', 'corrected', 'resolved')),
  said        text not null check (length(said) <= 5000),
  version     integer check (version > 1),
  due         date,
  at          timestamptz not null,
  person_id   uuid not null,
  mandate_id  uuid not null,
  unique (request_id, number),
  check ((kind = 'corrected') = (version is not null))
);

do $$
declare name text;
begin
  foreach name in array array['intake.late_filing', 'funding.call_version', 'funding.application_version', 'funding.request_turn'] loop
    execute format('create trigger only_added before update or delete or truncate on %s
      for each statement execute function journal.refuse_change()', name);
  end loop;
end $$;

select journal.seal_table('intake.late_filing', 'append-only', 'seq', 'call, organisation_id, until, reason, at');
select journal.seal_table('funding.call_version', 'append-only', 'call_id, version', 'title, purpose, opens_on, closes_on, rules, reason, at');
select journal.seal_table('funding.application#510', 'append-only', 'id', 'call_version, replies');
select journal.seal_table('funding.application_version', 'append-only', 'application_id, version', 'previous, content, at');
select journal.seal_table('funding.draft', 'mutable', 'id', 'call_id, organisation_id, fields, at');
select journal.seal_table('funding.request', 'mutable', 'id', 'application_id, number, reason, item, about, clock, state, due, resolution, resolved_at, at, person_id, mandate_id');
select journal.seal_table('funding.request_turn', 'append-only', 'id', 'request_id, number, kind, said, version, due, at, person_id, mandate_id');
select journal.seal_existing();
