-- Who leads a territory's mission, and its building: the slug of an entry of its directory.
create table label.local_team (
  candidature_id  uuid primary key references label.candidature (id),
  leader_name     text,
  leader_title    text,
  leader_since    evidence.partial_date,
  building_slug   text,
  source          jsonb
);

-- The name can be erased, so it is not sealed.
select journal.seal_table('label.local_team', 'mutable', 'candidature_id', 'leader_title, leader_since, building_slug, source');
select journal.seal_existing();
