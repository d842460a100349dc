-- The name that mail gives the site: its own, else that of its programme office, main territory or council.
create function people.site_name() returns text language sql stable as $$
  select coalesce(
    (select content ->> 'name' from site.identity
      where content ->> 'name' <> 'Totem'
        and (territory_id is null or territory_id in (select organisation_id from people.main_organisation))
      order by (territory_id is null) = exists (select from people.organisation where kind = 'programme_office') desc limit 1),
    (select name from people.organisation
      where id in (select organisation_id from people.main_organisation) or kind = 'programme_office'
      order by array_position(array['programme_office', 'territory'], kind), id limit 1),
    'Totem')
$$;
