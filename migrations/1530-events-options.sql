-- `picture`: the size, description and credit of the stored image.
-- `reminded_for`: the first day of the event when its reminder was sent.
alter table events.event
  add column members_only boolean not null default false,
  add column sends_reminder boolean not null default false,
  add column reminded_for date,
  add column picture_sha256 text,
  add column picture jsonb,
  add constraint event_picture_whole check ((picture is null) = (picture_sha256 is null));

-- An event's own questions. Each edit adds a version, and a registration keeps the one that it answered.
create table events.questionnaire (
  event_id       uuid not null references events.event (id) on delete cascade,
  version        integer not null check (version > 0),
  questionnaire  jsonb not null,
  primary key (event_id, version)
);

-- Not sealed: an erasure clears them.
alter table events.registration
  add column answers jsonb,
  add column answers_version integer;

-- Null in older invitations.
alter table events.invitation add column lang text check (lang in ('fr', 'en'));

select journal.seal_table('events.event#4', 'mutable', 'id', 'members_only, sends_reminder, reminded_for, picture_sha256, picture');
select journal.seal_table('events.questionnaire', 'mutable', 'event_id, version', 'questionnaire');
select journal.seal_existing();
