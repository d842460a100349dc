-- What a team asks of one council. `sent` is the copy that the clerk of `council_id` may read.
create table label.council_note (
  id              uuid primary key,
  candidature_id  uuid not null references label.candidature (id),
  council         text not null check (council <> ''),
  project         text not null,
  pledges         jsonb not null,
  council_id      uuid,
  sent            jsonb,
  sent_at         timestamptz,
  -- When the team said which pledges were voted.
  settled_at      timestamptz,
  constraint council_note_once unique (candidature_id, council),
  constraint council_note_sent_once unique (candidature_id, council_id),
  check ((council_id is null) = (sent is null) and (sent is null) = (sent_at is null))
);

select journal.seal_table('label.council_note', 'mutable', 'id', 'candidature_id, council, project, pledges, council_id, sent, sent_at, settled_at');
select journal.seal_existing();
