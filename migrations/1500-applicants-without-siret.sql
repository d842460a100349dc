-- A company of French Polynesia, New Caledonia or another country has its own number in place of a SIRET.
alter table intake.sign_up add column country text, add column registration text;

alter table outreach.application
  add column country text check (country ~ '^[A-Z]{2}$'),
  add column registration text,
  add constraint place_application_one_number check (
    (country is null) = (registration is null) and (country is null or siret is null));

-- As `given_identities`, for those numbers. A draft's may be half typed.
create function intake.given_registrations(organisation_ids uuid[])
returns table (organisation_id uuid, name text, country text, registration text, is_filed boolean, at timestamptz)
language sql stable as $$
  select * from (
    select organisation_id, fields ->> 'beneficiary' as name, fields ->> 'country' as country,
      fields ->> 'registration' as registration, false as is_filed, at
    from funding.draft where organisation_id = any(organisation_ids)
    union all
    select a.organisation_id, coalesce(v.content ->> 'beneficiary', a.beneficiary), coalesce(v.content ->> 'country', a.country),
      coalesce(v.content ->> 'registration', a.registration), true, coalesce(v.at, a.at)
    from funding.application as a left join lateral (
      select content, at from funding.application_version where application_id = a.id order by version desc limit 1) as v on true
    where a.organisation_id = any(organisation_ids)
    union all
    select organisation_id, name, coalesce(country, draft ->> 'country'), coalesce(registration, draft ->> 'registration'),
      state <> 'draft', changed_at
    from outreach.application where organisation_id = any(organisation_ids)) as given
  where country not in ('', 'FR') and registration <> ''
$$;

select journal.seal_table('outreach.application#2', 'mutable', 'id', 'country, registration');
select journal.seal_existing();
