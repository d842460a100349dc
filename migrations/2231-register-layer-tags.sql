-- The team's corrections of the layer that Totem proposes for a tag. A null layer means that the tag gives none.
create table register.layer_tag (
  id uuid primary key,
  territory_id uuid not null references people.organisation (id),
  tag text not null check (length(tag) between 1 and 100),
  layer text check (layer in ('hardware', 'software', 'domain', 'transversal')),
  constraint layer_tag_once unique (territory_id, tag)
);

select journal.seal_table('register.layer_tag', 'mutable', 'id', 'territory_id, tag, layer');
select journal.seal_existing();
