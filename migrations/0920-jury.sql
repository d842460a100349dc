-- The jury of any call. The call is an opaque subject, and its applications are ids that its own module gives.
create schema jury;

create table jury.panel (
  id              uuid primary key,
  subject         text not null constraint panel_once unique,
  -- {criteria: [{key, name, weight, guidance, isRemoved}], scale: {min, max, step}}: src/jury/model/jury.rules.ts.
  grid            jsonb not null,
  -- How many jurors read each application; null when everybody reads everything.
  readers         integer check (readers > 0),
  due_on          date,
  closed_at       timestamptz,
  at              timestamptz not null
);

-- A juror has no account. An erasure empties the name, the address, the organisation and the SIREN.
create table jury.juror (
  id              uuid primary key,
  panel_id        uuid not null references jury.panel (id),
  name            text,
  email           text,
  organisation    text,
  siren           text check (siren ~ '^[0-9]{9}$'),
  promised_at     timestamptz,
  reminded_on     date,
  removed_at      timestamptz,
  at              timestamptz not null,
  constraint juror_once unique (panel_id, email)
);
create index juror_email on jury.juror (email);

create table jury.link (
  token_hash      text primary key,
  juror_id        uuid not null references jury.juror (id),
  expires_at      timestamptz not null
);
create index link_juror on jury.link (juror_id);

-- One row for a juror and an application, so that a review counts again when its assignment is restored.
create table jury.assignment (
  id              uuid primary key,
  juror_id        uuid not null references jury.juror (id),
  application_id  uuid not null,
  by_hand         boolean not null,
  -- The first time that every criterion was answered. The review counts from then on.
  given_at        timestamptz,
  ended_at        timestamptz,
  at              timestamptz not null,
  constraint assignment_once unique (juror_id, application_id)
);

-- Declared by the juror or added by the manager. Those that identities show are computed on each reading.
create table jury.conflict (
  id              uuid primary key,
  juror_id        uuid not null references jury.juror (id),
  application_id  uuid not null,
  origin          text not null check (origin in ('declared', 'imposed')),
  reason          text not null check (length(btrim(reason)) between 1 and 2000),
  at              timestamptz not null,
  constraint conflict_once unique (juror_id, application_id)
);

-- These two have the columns of label.review and label.review_revision: the same code reads and writes both.
create table jury.review (
  assignment_id   uuid not null references jury.assignment (id),
  criterion       text not null,
  version         integer not null check (version > 0),
  stance          text not null check (stance in ('score', 'none')),
  score           smallint check (score between 0 and 100),
  reason          text not null,
  edited_at       timestamptz not null,
  constraint review_once primary key (assignment_id, criterion),
  check (stance = 'score' or score is null)
);
create table jury.review_revision (
  assignment_id   uuid not null references jury.assignment (id),
  criterion       text not null,
  version         integer not null check (version > 0),
  stance          text not null check (stance in ('score', 'none')),
  score           smallint,
  reason          text not null,
  edited_at       timestamptz not null,
  constraint review_revision_once primary key (assignment_id, criterion, version)
);
create trigger only_added before update or delete or truncate on jury.review_revision
  for each statement execute function journal.refuse_change();

-- The record of a jury's meeting, for a call or for a session of the label. The last version counts.
create table jury.meeting (
  subject         text not null,
  version         integer not null check (version > 0),
  held_on         date not null,
  -- {present, guests, notes, items: [{applicationId, withdrawn, advice, reasons}]}: src/jury/meetings/rules.ts.
  content         jsonb not null,
  at              timestamptz not null,
  constraint meeting_version primary key (subject, version)
);
create trigger only_added before update or delete or truncate on jury.meeting
  for each statement execute function journal.refuse_change();

-- Verdicts are public, so no key names an application or a juror's work on it.
select journal.seal_table('jury.panel', 'mutable', 'id', 'subject, grid, readers, due_on, closed_at, at');
select journal.seal_table('jury.juror', 'mutable', 'id', 'panel_id, promised_at, reminded_on, removed_at, at');
select journal.seal_table('jury.assignment', 'mutable', 'id', 'juror_id, application_id, by_hand, given_at, ended_at, at');
select journal.seal_table('jury.conflict', 'mutable', 'id', 'juror_id, application_id, origin, reason, at');
select journal.seal_table('jury.review', 'mutable', 'assignment_id, criterion', 'version, stance, score, reason, edited_at');
select journal.seal_table('jury.review_revision', 'append-only', 'assignment_id, criterion, version', 'stance, score, reason, edited_at');
select journal.seal_table('jury.meeting', 'append-only', 'subject, version', 'held_on, content, at');
select journal.seal_existing();
