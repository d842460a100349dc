-- How a team arranged its talk. A slide that Totem proposes is named by its key, and counted again at each reading.
create table label.talk (
  candidature_id uuid primary key references label.candidature (id),
  slides         jsonb not null
);

select journal.seal_table('label.talk', 'mutable', 'candidature_id', 'slides');
select journal.seal_existing();
