-- The company roles that a merge ended, which undoing it gives back, and those that it extended without anybody being asked.
create table register.merge_access (
  merge_id uuid not null references register.merge (id),
  mandate_id uuid not null references people.mandate (id),
  state text not null check (state in ('ended', 'to_review')),
  primary key (merge_id, mandate_id)
);

-- The people of the kept profile are listed too if it is the newer one, or if a visitor asked for it.
insert into register.merge_access (merge_id, mandate_id, state)
select merge.id, held.id, 'to_review'
from register.merge
join register.actor as absorbed on absorbed.id = merge.absorbed_id
join register.actor as own on own.id in (merge.absorbed_id, merge.survivor_id)
join people.mandate as held on held.organisation_id = own.id and held.starts_on <= (merge.at at time zone 'Europe/Paris')::date
where not exists (select from register.merge_undo where merge_id = merge.id)
  and register.holder(merge.absorbed_id) = register.holder(merge.survivor_id)
  and (own.rank >= absorbed.rank or own.source_id in (select id from register.source where title = 'Demande d’ajout de l’entreprise'));

-- The groups of figures for which a manager picked « Public ». Earlier releases also stored a preselected answer in `figure_choices`.
alter table people.organisation add column published_groups text[];
