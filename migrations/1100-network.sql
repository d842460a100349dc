-- The network of territories: what the programme office reads on their sites, and what a territory reads on its office's.
create schema network;

create table network.member (
  id           uuid primary key,
  -- `instance`: another site. `hosted`: a territory of this one. `example`: fictitious, and never read.
  kind         text not null check (kind in ('instance', 'hosted', 'spreadsheet', 'example')),
  -- `asked`: its team gave the address, which is not read until the office adds it.
  state        text not null check (state in ('asked', 'active', 'removed')),
  name         text not null,
  name_key     text not null,
  -- A path for a hosted territory. Null where there is no site.
  url          text,
  -- The hosted territory, or the one that asked.
  territory_id uuid references people.organisation,
  label_slug   text,
  -- The pinned key, and the id that the territory's summary gives it.
  public_key   text,
  remote_id    uuid,
  -- The last good reading.
  content      jsonb,
  added_at     timestamptz not null,
  read_at      timestamptz,
  tried_at     timestamptz,
  -- What tells that the site is unchanged: its summary's ETag, or the head of an older release's journal.
  version      text,
  failure      text,
  offered_key  text
);
create unique index member_url on network.member (url) where state = 'active';
create unique index member_remote on network.member (remote_id) where state = 'active';
create unique index member_name on network.member (name_key) where state = 'active';
create unique index member_label on network.member (label_slug) where state = 'active';
create unique index member_request on network.member (territory_id) where state = 'asked';

-- A member's public directory.
create table network.company (
  member_id  uuid not null references network.member,
  slug       text not null,
  name       text not null,
  is_company boolean not null,
  siren      text,
  commune    text,
  sectors    jsonb not null,
  closed_in  integer,
  -- Both by year; `raised` is in cents.
  jobs       jsonb not null,
  raised     jsonb not null,
  champion   jsonb,
  searched   text not null,
  -- Of the other columns, so that a reading writes only what changed.
  hash       text not null,
  primary key (member_id, slug)
);
create index company_champion on network.company (member_id) where champion is not null;

-- The logos of a member's champions, encoded here.
create table network.logo (
  hash      text not null,
  member_id uuid not null references network.member,
  png       bytea not null,
  primary key (hash, member_id)
);

-- The programme office whose network a territory follows.
create table network.office (
  territory_id uuid primary key references people.organisation,
  url          text not null,
  public_key   text not null,
  content      jsonb not null,
  read_at      timestamptz not null,
  tried_at     timestamptz not null,
  version      text,
  failure      text,
  offered_key  text
);

select journal.seal_table('network.member', 'mutable', 'id', 'kind, state, name, name_key, url, territory_id, label_slug, public_key, remote_id, content, added_at');
select journal.seal_table('network.office', 'mutable', 'territory_id', 'url, public_key, content');
select journal.seal_existing();
