-- The territory and the council that addresses without a prefix serve: the first of each kind.
-- An investment committee is stored as a council with the slug comite-<id>, and is never the main one.
create table people.main_organisation (
  kind             text primary key check (kind in ('territory', 'council')),
  organisation_id  uuid not null unique references people.organisation (id)
);

-- Among existing organisations, the example's, then one with a public assembly or with the most listed actors, then
-- the first whose team wrote in the register, then the oldest (ids are time-ordered).
insert into people.main_organisation (kind, organisation_id)
select distinct on (o.kind) o.kind, o.id
from people.organisation o
where o.kind in ('territory', 'council') and o.slug !~ '^comite-[0-9a-f-]{36}$'
order by o.kind,
  o.slug in ('digital-grenoble', 'grenoble-alpes-metropole') and substr(o.id::text, 15, 1) = '8' desc,
  exists (select from council.assembly a where a.organisation_id = o.id and a.open_to = 'everybody') desc,
  (select count(distinct v.actor_id) from register.field_value v
    join people.mandate m on m.id = v.mandate_id
    join register.actor a on a.id = v.actor_id and a.state = 'listed'
    where m.organisation_id = o.id
      and not exists (select from register.value_withdrawal w where w.value_id = v.id)) desc,
  (select min(e.seq) from journal.entry e join people.mandate m on m.id = e.mandate_id
    where m.organisation_id = o.id and e.subject like 'register/%') nulls last,
  o.id;

create function people.note_main_organisation() returns trigger language plpgsql as $$
begin
  insert into people.main_organisation (kind, organisation_id) values (new.kind, new.id) on conflict do nothing;
  return null;
end $$;
create trigger first_organisation_is_main after insert on people.organisation
  for each row when (new.kind in ('territory', 'council') and new.slug !~ '^comite-[0-9a-f-]{36}$')
  execute function people.note_main_organisation();
