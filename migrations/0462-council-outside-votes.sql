-- The vote of a council that does not use Totem, as the team of a dossier recorded it from the signed deliberation. It is
-- no row of any assembly's register. The last version counts.
create table council.outside_vote (
  id         uuid not null,
  version    integer not null check (version > 0),
  -- `label/candidature/<id>`
  subject    text not null,
  state      text not null check (state in ('in_force', 'withdrawn')),
  content    jsonb not null,
  piece_id   uuid not null references evidence.piece (id),
  at         timestamptz not null,
  primary key (id, version)
);
create index outside_vote_subject on council.outside_vote (subject);
create trigger outside_vote_only_added before update or delete or truncate on council.outside_vote
  for each statement execute function journal.refuse_change();

select journal.seal_table('council.outside_vote', 'append-only', 'id, version', 'subject, state, content, piece_id, at');
select journal.seal_existing();
