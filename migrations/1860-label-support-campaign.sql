-- A letter may be a signed PDF. `added_by` is the member of the team who added it, and is null when its signatory did.
alter table label.letter
  add column file_sha256 text check (file_sha256 ~ '^[0-9a-f]{64}$'),
  add column added_by uuid;

-- Whether the organisation may be named on the public page, as each side said. Null where it said nothing.
alter table label.letter_invitation
  add column signatory_lists boolean,
  add column team_lists boolean;

-- The project's summary and the model letter that signatories read.
create table label.letter_model (
  candidature_id  uuid primary key references label.candidature (id),
  content         jsonb not null
);

-- A letter sent from the public page. Its PDF stays in the row until the team accepts it, and is deleted with the row.
create table label.letter_offer (
  id              uuid primary key,
  candidature_id  uuid not null references label.candidature (id),
  state           text not null check (state in ('unconfirmed', 'waiting', 'accepted', 'declined')),
  email           text not null check (email = lower(email)),
  content         jsonb not null,
  pdf             bytea,
  token_hash      text unique,
  at              timestamptz not null,
  confirmed_at    timestamptz
);
create index letter_offer_candidature on label.letter_offer (candidature_id, at);

-- `draft` is what the team chose for the public page, and `published` a copy of what its lead saw and published.
create table label.announcement (
  candidature_id  uuid primary key references label.candidature (id),
  draft           jsonb not null,
  published       jsonb,
  published_at    timestamptz,
  check ((published is null) = (published_at is null))
);

select journal.seal_table('label.letter#3', 'append-only', 'id', 'file_sha256, added_by');
select journal.seal_table('label.letter_invitation#2', 'mutable', 'id', 'signatory_lists, team_lists');
select journal.seal_table('label.letter_model', 'mutable', 'candidature_id', 'content');
select journal.seal_table('label.announcement', 'mutable', 'candidature_id', 'draft, published, published_at');
select journal.seal_existing();
