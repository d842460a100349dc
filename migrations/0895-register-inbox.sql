-- What the team accepted or refused in the inbox. A row is kept as long as it can be undone.
create table register.inbox_decision (
  id            uuid primary key,
  rank          bigint generated always as identity,
  territory_id  uuid not null references people.organisation (id),
  -- Shared by the decisions that one form made.
  batch         text not null,
  origin        text not null,
  verdict       text not null check (verdict in ('accepted', 'amended', 'refused')),
  reason        text not null check (length(reason) <= 2000),
  -- The items' keys, the first organisations' names, and what the first item was about: {"fr", "en"}.
  keys          text[] not null,
  names         text[] not null,
  subject       jsonb not null,
  -- What the origin needs to undo it, and the change that holds the team's own corrections.
  receipt       jsonb not null,
  amendment_id  uuid,
  at            timestamptz not null,
  mandate_id    uuid not null references people.mandate (id),
  undone_at     timestamptz,
  undone_by     uuid references people.mandate (id),
  undo_batch    text,
  -- The values that accepting did not displace; once undone, those that had changed since: [{"fr", "en"}]
  kept          jsonb not null default '[]',
  constraint inbox_decision_undone check ((undone_at is null) = (undone_by is null))
);
create index inbox_decision_latest on register.inbox_decision (territory_id, rank);
create index inbox_decision_batch on register.inbox_decision (batch);
create index inbox_decision_undo_batch on register.inbox_decision (undo_batch);

-- Answers to a correction or a logo are never changed. Undoing one makes a copy of the request wait, under a claim that no link opens.
alter table register.claim add column reopens uuid constraint claim_reopened_once unique references register.claim (id);

-- Null: the team's answer was undone.
alter table register.claim_confirmation alter column confirmed drop not null;

select journal.seal_table('register.inbox_decision', 'mutable', 'id',
  'rank, territory_id, batch, origin, verdict, reason, keys, names, subject, receipt, amendment_id, at, mandate_id, undone_at, undone_by, undo_batch, kept');
select journal.seal_existing();
