-- A new address takes effect when its holder opens the link sent there, while signed in to the account that asked.
create table people.email_change (
  token_hash  text primary key,
  person_id   uuid not null references people.person (id),
  email       text not null check (email = lower(email)),
  message_id  uuid not null references people.outbox_message (id),
  created_at  timestamptz not null,
  -- Brought forward when the request is confirmed or replaced.
  expires_at  timestamptz not null
);
create index email_change_person on people.email_change (person_id, created_at);
