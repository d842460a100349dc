-- Who may know of an actor: everybody, or only its territory's team. A merged profile has the value of the one that stands for it.
alter table register.actor add column visibility text not null default 'public'
  constraint actor_visibility check (visibility in ('public', 'team'));
create index actor_team_only on register.actor (id) where visibility = 'team';

-- As before, except that a link to a team-only actor is no reason for being listed: the reason is public, and would name it.
create or replace view register.actor_inclusion as
  select v.actor_id, split_part(v.content #>> '{}', ': ', 1) as reason,
    nullif(substr(v.content #>> '{}', length(split_part(v.content #>> '{}', ': ', 1)) + 3), '') as detail,
    v.source_id, v.mark, 'stated' as known_by
  from register.standing_value as v where v.field = 'inclusion'
  union all
  select l.from_id, case l.type when 'member_of' then 'member_of' else 'located_at' end, l.name, l.source_id, l.mark, 'link'
  from (
    select r.from_id, r.type, r.source_id, r.mark,
      (select o.name from register.actor as o where o.id = r.to_id and o.state = 'listed' and o.visibility = 'public') as name
    from register.standing_relation as r where r.type in ('member_of', 'located_in')
  ) as l where l.name is not null;

select journal.seal_table('register.actor#2', 'mutable', 'id', 'visibility');
select journal.seal_existing();
