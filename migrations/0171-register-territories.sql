-- Each territory owns its register. What is attached to an actor (values, figures, links, matches, corrections) follows the actor.
-- Sources have no owner: they never change, and a territory is offered only those it cites.

create function register.main_territory() returns uuid language sql stable parallel safe
  return (select organisation_id from people.main_organisation where kind = 'territory');

-- Rows of the example have no mandate.
create function pg_temp.territory_of(p_mandate uuid) returns uuid language sql stable
  return coalesce((select organisation_id from people.mandate where id = p_mandate), register.main_territory());

alter table register.actor          add column territory_id uuid not null default register.main_territory() references people.organisation (id);
alter table register.indicator      add column territory_id uuid not null default register.main_territory() references people.organisation (id);
alter table register.subdomain      add column territory_id uuid not null default register.main_territory() references people.organisation (id);
alter table register.saved_view     add column territory_id uuid not null default register.main_territory() references people.organisation (id);
alter table register.import_mapping add column territory_id uuid not null default register.main_territory() references people.organisation (id);
-- Earlier versions are snapshots of the whole instance: they keep their addresses, under the main territory.
alter table register.publication    add column territory_id uuid not null default register.main_territory() references people.organisation (id);
-- Null for contours loaded from the command line, which every territory draws.
alter table register.contour_set    add column territory_id uuid references people.organisation (id);

alter table register.indicator   drop constraint indicator_code,     add constraint indicator_code unique (territory_id, code);
alter table register.subdomain   drop constraint subdomain_once,     add constraint subdomain_once unique (territory_id, key, turn);
alter table register.saved_view  drop constraint saved_view_slug,    add constraint saved_view_slug unique (territory_id, slug);
alter table register.publication drop constraint publication_number, add constraint publication_number unique (territory_id, number);
alter table register.contour_set drop constraint contour_set_once,   add constraint contour_set_once unique nulls not distinct (territory_id, sha256);

drop index register.actor_sort_name;
create index actor_sort_name on register.actor (territory_id, sort_name collate "C", rank);

alter table register.indicator      disable trigger indicator_only_added;
alter table register.actor          disable trigger actor_change_noted;
alter table register.subdomain      disable trigger subdomain_only_added;
alter table register.saved_view     disable trigger saved_view_only_added;
alter table register.import_mapping disable trigger import_mapping_only_added;

-- An actor belongs to the team that entered its oldest value still in force; a merged one follows the profile that stands for it.
update register.actor as a set territory_id = m.organisation_id
from (
  select distinct on (v.actor_id) v.actor_id, v.mandate_id
  from register.field_value as v left join register.value_withdrawal as w on w.value_id = v.id
  order by v.actor_id, w.value_id is not null, v.rank
) as oldest join people.mandate as m on m.id = oldest.mandate_id
where oldest.actor_id = coalesce(a.survivor_id, a.id) and a.territory_id <> m.organisation_id;

update register.indicator      set territory_id = pg_temp.territory_of(mandate_id);
update register.subdomain      set territory_id = pg_temp.territory_of(mandate_id);
update register.import_mapping set territory_id = pg_temp.territory_of(mandate_id);
update register.saved_view as v set territory_id = pg_temp.territory_of(e.mandate_id)
from journal.entry as e where e.event = 'view.saved' and e.subject = 'register/view/' || v.id;

-- A territory whose actors used another's indicator or subdomain gets its own copy, so that nothing leaves its pages.
alter table register.indicator add column copy_of uuid references register.indicator (id),
  add constraint indicator_copied_once unique (copy_of, territory_id);
insert into register.indicator (id, code, name_fr, name_en, definition_fr, definition_en, counted_fr, counted_en, unit_fr, unit_en,
  measure, currency, kind, source_id, entered_at, mandate_id, territory_id, copy_of)
select gen_random_uuid(), i.code, i.name_fr, i.name_en, i.definition_fr, i.definition_en, i.counted_fr, i.counted_en, i.unit_fr, i.unit_en,
  i.measure, i.currency, i.kind, i.source_id, i.entered_at, i.mandate_id, used.territory_id, i.id
from register.indicator as i
join (select distinct f.indicator_id, a.territory_id from register.actor_figure as f join register.actor as a on a.id = f.actor_id) as used
  on used.indicator_id = i.id and used.territory_id <> i.territory_id
where not exists (select from register.indicator_withdrawal as w where w.indicator_id = i.id)
order by i.rank;

-- Figures are never edited: those entered under the original are read as figures of the copy.
create view register.own_figure as
  select f.id, f.rank, coalesce(a.survivor_id, f.actor_id) as actor_id, coalesce(own.id, f.indicator_id) as indicator_id, f.measure, f.kind,
    f.period, f.number, f.amount_cents, f.words, f.unknown_reason, f.note, f.source_id, f.mark, f.read_on, f.replaces, f.import_id, f.line,
    f.mandate_id, f.entered_at
  from register.actor_figure as f
  join register.actor as a on a.id = f.actor_id
  left join register.indicator as own on own.copy_of = f.indicator_id and own.territory_id = a.territory_id;

create or replace view register.standing_figure as
  select f.* from register.own_figure as f
  where not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
    and not exists (select from register.actor_figure as c where c.replaces = f.id
      and not exists (select from register.figure_withdrawal as w where w.figure_id = c.id));

create or replace view register.standing_subdomain as
  select s.* from register.subdomain as s
  where not exists (select from register.subdomain_withdrawal as w where w.subdomain_id = s.id);

insert into register.subdomain (id, domain, name_fr, name_en, definition_fr, definition_en, key, turn, added_at, mandate_id, territory_id)
select gen_random_uuid(), s.domain, s.name_fr, s.name_en, s.definition_fr, s.definition_en, s.key, s.turn, s.added_at, s.mandate_id, used.territory_id
from register.standing_subdomain as s
join (select distinct territory_id, unnest(subdomains) as code from register.actor) as used
  on used.code = s.domain || '.' || replace(s.key, ' ', '-') and used.territory_id <> s.territory_id;

-- Turns are now counted within a territory. In order, so that no row takes a turn that another still holds.
do $$
declare one record;
begin
  for one in select id, row_number() over (partition by territory_id, key order by turn) as turn from register.subdomain order by 2 loop
    update register.subdomain set turn = one.turn where id = one.id;
  end loop;
end $$;

alter table register.indicator      enable trigger indicator_only_added;
alter table register.actor          enable trigger actor_change_noted;
alter table register.subdomain      enable trigger subdomain_only_added;
alter table register.saved_view     enable trigger saved_view_only_added;
alter table register.import_mapping enable trigger import_mapping_only_added;
drop function pg_temp.territory_of;

-- Without statistics the planner takes the new column for a selective one.
do $$ begin if (select count(*) from register.actor) >= 500 then analyze register.actor, register.field_value, register.relation; end if; end $$;
