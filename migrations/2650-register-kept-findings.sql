-- The findings that a territory's team keeps. Their figures are counted again at each reading.
create table register.kept_finding (
  id           uuid primary key,
  territory_id uuid not null references people.organisation (id),
  key          text not null,
  position     integer not null,
  -- The sentence as it read when it was last saved, to name it to the team once the data stops supporting it.
  last_read    jsonb not null,
  -- The team's own sentence, and what the finding said when it was written. Null for Totem's words.
  rewording    jsonb,
  constraint kept_finding_once unique (territory_id, key)
);

select journal.seal_table('register.kept_finding', 'mutable', 'id', 'territory_id, key, position, last_read, rewording');
select journal.seal_existing();
