-- What a call's staff record about an application, which is an id that its own module gives: an internal note, or the result of a
-- completeness check. The last result counts. The label keeps its notes in label.office_note, and its check is a step of its own.
create table intake.note (
  id              uuid primary key,
  seq             bigint generated always as identity,
  application_id  uuid not null,
  said            text check (length(btrim(said)) between 1 and 5000),
  completeness    text check (completeness in ('complete', 'incomplete', 'unchecked')),
  at              timestamptz not null,
  person_id       uuid not null,
  mandate_id      uuid not null,
  check ((said is null) <> (completeness is null))
);
create index note_application on intake.note (application_id, seq);
create trigger only_added before update or delete or truncate on intake.note
  for each statement execute function journal.refuse_change();

select journal.seal_table('intake.note', 'append-only', 'id', 'seq, application_id, said, completeness, at, person_id, mandate_id');
select journal.seal_existing();
