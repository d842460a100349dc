-- A person whom a territory knows by their address: a subscriber, or somebody whom the team added or tagged.
-- It is not sealed, so that an erasure leaves nothing of it.
create table register.subscriber (
  id              uuid primary key,
  territory_id    uuid not null references people.organisation (id),
  -- A request waits for its address to be confirmed, and is in no list.
  state           text not null check (state in ('requested', 'listed')),
  email           text not null check (email = lower(email)),
  name            text,
  first_name      text,
  organisation    text,
  tags            text[] not null default '{}',
  lang            text check (lang in ('fr', 'en')),
  -- Null without a consent. In a request, the consent that confirming it gives.
  consent_source  text check (consent_source in ('form', 'event', 'support', 'import', 'team')),
  -- The words that the person accepted, or where the team says that they agreed.
  consent_text    text,
  -- Null if it is not known.
  consented_on    date,
  created_at      timestamptz not null,
  -- The person's last act, or when the team added them. The retention period counts from it.
  active_at       timestamptz not null,
  -- For a request to change address: the person who asked.
  replaces        uuid references register.subscriber (id) on delete cascade,
  -- By import, what it added, so that it can be undone.
  imported        jsonb,
  -- The personal link, which confirms a request and then opens the person's details.
  token_hash      text constraint subscriber_link unique,
  expires_at      timestamptz,
  constraint subscriber_consent_sourced check (consent_source is not null or num_nonnulls(consent_text, consented_on) = 0)
);
create unique index subscriber_address_once on register.subscriber (territory_id, email) where state = 'listed';
create index subscriber_email on register.subscriber (email);
create index subscriber_replaces on register.subscriber (replaces) where replaces is not null;

create trigger address_changes_forgotten after delete on register.subscriber
  referencing old table as removed for each statement execute function people.forget_address_changes();
