-- Deleted when revoked: the journal keeps its creation and its revocation.
create table people.api_token (
  id            uuid primary key,
  person_id     uuid not null references people.person (id),
  token_hash    text not null constraint api_token_hash_once unique,
  name          text not null,
  scope         text not null check (scope in ('read', 'write')),
  -- Made by a demo visitor: works only in demo mode.
  demo          boolean not null,
  created_at    timestamptz not null,
  expires_at    timestamptz not null,
  last_used_at  timestamptz
);
create index api_token_person on people.api_token (person_id);

-- The answer to a write that had an Idempotency-Key, stored in the write's own transaction.
create table people.api_request (
  person_id     uuid not null references people.person (id),
  key_hash      text not null,
  request_hash  text not null,
  created_at    timestamptz not null,
  status        integer,
  location      text,
  body          text,
  primary key (person_id, key_hash)
);

-- Few actors have these values, which no column of `register.actor` holds.
create index field_value_without_column on register.field_value (actor_id) where field in ('position', 'inclusion');
