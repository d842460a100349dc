-- The team's private contacts and notes. They are not sealed, so that an erasure leaves nothing of them.
-- A row stays on the profile where it was entered: reads follow merges, and a separation has nothing to move.
create table register.contact (
  id         uuid primary key,
  actor_id   uuid not null references register.actor (id),
  name       text,
  job_title  text,
  email      text check (email = lower(email)),
  phone      text,
  main       boolean not null,
  constraint contact_named check (name is not null or email is not null or phone is not null),
  constraint contact_address_once unique (actor_id, email)
);
create unique index contact_one_main on register.contact (actor_id) where main;

create table register.note (
  id          uuid primary key,
  actor_id    uuid not null references register.actor (id),
  noted_on    date not null,
  body        text not null,
  -- The person whom the note is about.
  contact_id  uuid references register.contact (id) on delete cascade,
  mandate_id  uuid not null references people.mandate (id)
);
create index note_actor on register.note (actor_id);
create index note_contact on register.note (contact_id);
