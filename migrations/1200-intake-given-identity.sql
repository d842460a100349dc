-- The name and the SIRET that an applicant gave, for a grant or for a place, so that no form asks for them again.
-- A sign-up's are in its first draft. `siret` is null where it is blank or half typed.
create function intake.given_identities(organisation_ids uuid[])
returns table (organisation_id uuid, name text, siret text, is_filed boolean, at timestamptz)
language sql stable as $$
  select organisation_id, name, substring(replace(siret, ' ', '') from '^[0-9]{14}$'), is_filed, at from (
    select organisation_id, fields ->> 'beneficiary' as name, fields ->> 'siret' as siret, false as is_filed, at
    from funding.draft where organisation_id = any(organisation_ids)
    union all
    select a.organisation_id, coalesce(v.content ->> 'beneficiary', a.beneficiary),
      case when v.content -> 'siret' is null then a.siret else v.content ->> 'siret' end, true, coalesce(v.at, a.at)
    from funding.application as a left join lateral (
      select content, at from funding.application_version where application_id = a.id order by version desc limit 1) as v on true
    where a.organisation_id = any(organisation_ids)
    union all
    select organisation_id, name, siret, state <> 'draft', changed_at
    from outreach.application where organisation_id = any(organisation_ids)) as given
$$;
