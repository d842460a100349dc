-- A company's organisation and its applicant accounts keep the name that they were made with. A role shows the company's present one.
create function people.present_name(p_id uuid, p_name text) returns text
language plpgsql stable as $$
begin
  return coalesce(
    (select name from register.actor where id = (select register.holder(p_id)) and state = 'listed'),
    (select a.name from register.actor as a
      where a.id = (select register.holder(actor_id) from register.applicant_link where organisation_id = p_id and state = 'confirmed')
        and a.state = 'listed' and a.visibility = 'public'
        and exists (select from register.former_name as former where former.actor_id = a.id and lower(former.name) = lower(p_name))),
    p_name);
end $$;
