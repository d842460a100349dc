-- A visitor's request to be introduced to an organisation. It holds no address of that organisation.
create table register.introduction (
  id            uuid primary key,
  territory_id  uuid not null references people.organisation (id),
  actor_id      uuid not null references register.actor (id),
  name          text not null,
  email         text not null check (email = lower(email)),
  organisation  text,
  message       text not null,
  lang          text not null check (lang in ('fr', 'en')),
  at            timestamptz not null,
  state         text not null check (state in ('waiting', 'forwarded', 'declined')),
  -- Shared by the requests that were answered together, so that they are reopened together.
  decision      text,
  decided_at    timestamptz,
  constraint introduction_decided check ((state = 'waiting') = (decided_at is null))
);
create index introduction_territory on register.introduction (territory_id, at);
