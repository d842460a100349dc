-- The posts and the place of a candidature's plan. `holders` has the names and portraits, by post, and `former_portraits` the
-- hashes of the portraits that were taken out. An erasure changes both, so they are not sealed.
alter table label.local_team
  add column posts jsonb not null default '[]',
  add column holders jsonb not null default '[]',
  add column former_portraits jsonb not null default '[]',
  add column place jsonb;

-- The leader becomes the first post. Sealed columns cannot be rewritten here, so the next save clears the former ones.
update label.local_team
set posts = jsonb_build_array(jsonb_build_object(
      'id', candidature_id, 'title', coalesce(leader_title, 'Direction'), 'line', '', 'isFilled', true,
      'since', leader_since, 'isLeader', true, 'source', source)),
    holders = case when leader_name is null then '[]'
      else jsonb_build_array(jsonb_build_object('postId', candidature_id, 'name', leader_name, 'portrait', null)) end
where num_nonnulls(leader_name, leader_title, leader_since, source) > 0;

-- A plan may be published, so a profile that only the team reads gives it no name.
update label.local_team as team
set place = jsonb_build_object(
  'name', actor.name, 'squareMetres', null, 'opening', actor.active_from, 'provider', null, 'picture', null)
from register.actor as actor
where actor.slug = team.building_slug and actor.visibility = 'public' and actor.state <> 'withdrawn';

select journal.seal_table('label.local_team#2', 'mutable', 'candidature_id', 'posts, place');
select journal.seal_existing();
