-- The requests to an applicant, for any kind of call. The application is an id that its own module gives.
-- The earlier pairs of label, funding and outreach are sealed, and keep their rows.
create table intake.request (
  id              uuid primary key,
  application_id  uuid not null,
  number          integer not null check (number > 0),
  reason          text not null
    check (reason in ('question', 'incorrect', 'incomplete', 'outdated', 'missing', 'recommendation')),
  item            text,
  about           text,
  clock           text check (clock in ('continue', 'reset')),
  state           text not null check (state in ('asked', 'promised', 'answered', 'resolved')),
  due             date,
  resolution      text check (resolution in ('modification', 'explanation', 'withdrawn')),
  resolved_at     timestamptz,
  at              timestamptz not null,
  person_id       uuid not null,
  mandate_id      uuid not null,
  unique (application_id, number),
  check ((state = 'resolved') = (resolution is not null) and (resolution is null) = (resolved_at is null))
);

create table intake.request_turn (
  id          uuid primary key,
  request_id  uuid not null references intake.request (id),
  number      integer not null check (number > 0),
  kind        text not null check (kind in ('asked', 'explained', 'promised', 'corrected', 'filed', 'resolved')),
  said        text not null check (length(said) <= 5000),
  version     integer,
  due         date,
  at          timestamptz not null,
  person_id   uuid not null,
  mandate_id  uuid not null,
  unique (request_id, number)
);
create trigger only_added before update or delete or truncate on intake.request_turn
  for each statement execute function journal.refuse_change();

select journal.seal_table('intake.request', 'mutable', 'id', 'application_id, number, reason, item, about, clock, state, due, resolution, resolved_at, at, person_id, mandate_id');
select journal.seal_table('intake.request_turn', 'append-only', 'id', 'request_id, number, kind, said, version, due, at, person_id, mandate_id');
select journal.seal_existing();
