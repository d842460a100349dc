create schema events;

create table events.event (
  id                   uuid primary key,
  territory_id         uuid not null references people.organisation (id),
  state                text not null check (state in ('draft', 'published', 'cancelled')),
  title                text not null,
  description          text not null,
  starts_at            timestamptz not null,
  ends_at              timestamptz check (ends_at > starts_at),
  venue                text not null check (venue in ('own', 'elsewhere', 'online')),
  -- An address, or the link of an online event.
  place                text not null,
  takes_registrations  boolean not null,
  capacity             integer check (capacity > 0),
  revision             integer not null,
  updated_at           timestamptz not null
);
create index event_territory on events.event (territory_id, starts_at);

-- An erasure clears the name, the address and the organisation, and leaves the row for the totals.
create table events.registration (
  id            uuid primary key,
  event_id      uuid not null references events.event (id) on delete cascade,
  -- The order of the waiting list.
  rank          integer not null,
  state         text not null check (state in ('registered', 'waiting', 'cancelled', 'removed')),
  seat          integer check (seat > 0),
  attended      boolean not null,
  name          text,
  email         text check (email = lower(email)),
  organisation  text,
  lang          text not null check (lang in ('fr', 'en')),
  created_at    timestamptz not null,
  -- The last import or bulk action, and the values that undo it: null if it added the row.
  change_id     uuid,
  earlier       jsonb,
  constraint registration_seated check ((state = 'registered') = (seat is not null)),
  constraint registration_seat_once unique (event_id, seat)
);
create unique index registration_address_once on events.registration (event_id, email) where state in ('registered', 'waiting');

-- Each mail carries a new link, since only hashes are kept.
create table events.link (
  token_hash       text primary key,
  registration_id  uuid not null references events.registration (id) on delete cascade
);
create index link_registration on events.link (registration_id);

select journal.seal_table('events.event', 'mutable', 'id', 'territory_id, state, title, description, starts_at, ends_at, venue, place, takes_registrations, capacity, revision, updated_at');
select journal.seal_table('events.registration', 'mutable', 'id', 'event_id, rank, state, seat, attended, lang, created_at, change_id, earlier');
select journal.seal_existing();
