-- The SIRENs of the companies that the applicant says it is linked to, separated by spaces. Null if there is none.
alter table funding.application add column linked_sirens text check (linked_sirens ~ '^[0-9]{9}( [0-9]{9})*$');
create index application_with_links on funding.application (id) where linked_sirens is not null;
create index application_version_with_links on funding.application_version (application_id) where content ->> 'linkedSirens' is not null;

-- How the manager counts an application's de minimis aid. The last row counts.
create table funding.de_minimis_basis (
  seq               bigint generated always as identity primary key,
  application_id    uuid not null references funding.application (id),
  -- Legal units to count with the beneficiary, and those not to count although the directory or an applicant links them to it.
  added             text[] not null,
  excluded          text[] not null,
  -- The gross grant equivalent of this instrument, for this face value.
  instrument        text not null,
  face_cents        bigint check (face_cents > 0),
  equivalent_cents  bigint check (equivalent_cents between 0 and face_cents),
  reason            text not null check (reason <> ''),
  on_day            date not null,
  at                timestamptz not null,
  constraint equivalent_of_amount check ((face_cents is null) = (equivalent_cents is null))
);
create index de_minimis_basis_application on funding.de_minimis_basis (application_id);
create trigger only_added before update or delete or truncate on funding.de_minimis_basis
  for each statement execute function journal.refuse_change();

-- The gross grant equivalent that was declared to the register, if one was recorded.
alter table funding.de_minimis_declaration add column equivalent_cents bigint check (equivalent_cents >= 0);

-- The links that awards state, as their managers corrected them. A request that was not granted binds no other company.
create view funding.stated_link as
  select coalesce(version.content ->> 'legalUnit', left(a.siret, 9)) as unit, linked, a.on_day
  from funding.application as a
  left join lateral (select content from funding.application_version where application_id = a.id order by version desc limit 1) as version on true
  left join lateral (select added, excluded from funding.de_minimis_basis where application_id = a.id order by seq desc limit 1) as basis on true
  cross join unnest(basis.added || string_to_array(
    case when version.content is null then a.linked_sirens else version.content ->> 'linkedSirens' end, ' ')) as linked
  where a.id = any(array(
      select id from funding.application where linked_sirens is not null
      union select application_id from funding.application_version where content ->> 'linkedSirens' is not null
      union select application_id from funding.de_minimis_basis where added <> '{}'))
    and exists (select from funding.decision where application_id = a.id and outcome = 'awarded')
    and linked <> all(coalesce(basis.excluded, '{}'));

-- The single undertaking of these legal units (regulation (EU) 2023/2831, art. 2(2)): parents and subsidiaries, directly or through
-- others, by the directory's links that had not ended on that day and by the awards of the three years before it. Predecessors and
-- merged profiles count too. A public body is no enterprise, so it links nobody.
create function funding.linked_units(p_units text[], p_organisation uuid, p_day date) returns text[] language plpgsql stable as $$
declare
  v_units text[] := p_units;
  v_actors uuid[] := array(select register.survivor(actor_id) from register.applicant_link
    where organisation_id = p_organisation and state = 'confirmed');
  v_size integer := -1;
begin
  while v_size <> cardinality(v_units) + cardinality(v_actors) loop
    v_size := cardinality(v_units) + cardinality(v_actors);
    v_actors := array(
      select unnest(v_actors)
      union select coalesce(survivor_id, id) from register.actor where siren = any(v_units)
      union select other.id from (
          select to_id as id, type, until_date, from_id as known from register.standing_relation where from_id = any(v_actors)
          union all select from_id, type, until_date, to_id from register.standing_relation where to_id = any(v_actors)) as other
        where (type = 'became' or type = 'subsidiary_of'
            and coalesce(until_date collate "C" >= left(to_char(p_day, 'YYYY-MM-DD'), length(until_date)), true))
          and not exists (select from register.actor where id in (other.id, other.known) and kind = 'public_body'));
    v_units := array(
      select unit from (
        select unnest(v_units) as unit
        union select siren from register.actor where id = any(v_actors) or survivor_id = any(v_actors)
        union select left(a.siret, 9) from register.applicant_link as link
          join funding.application as a on a.organisation_id = link.organisation_id
          where link.actor_id = any(v_actors) and link.state = 'confirmed'
            and exists (select from funding.decision where application_id = a.id and outcome = 'awarded')
        union select unnest(array[unit, linked]) from funding.stated_link
          where (unit = any(v_units) or linked = any(v_units)) and on_day >= p_day - interval '3 years') as found
      where unit is not null);
  end loop;
  return v_units;
end $$;

select journal.seal_table('funding.application#1152', 'append-only', 'id', 'linked_sirens');
select journal.seal_table('funding.de_minimis_declaration#2', 'mutable', 'application_id', 'equivalent_cents');
select journal.seal_table('funding.de_minimis_basis', 'append-only', 'seq', 'application_id, added, excluded, instrument, face_cents, equivalent_cents, reason, on_day, at');
select journal.seal_existing();
