-- « BASTIVEL » is no former name of « Bastivel ».
create or replace view register.former_name as
  select distinct v.actor_id, v.content #>> '{}' as name
  from register.field_value as v join register.actor as a on a.id = v.actor_id
  where v.field = 'name' and v.content <> to_jsonb(a.name)
    and register.plain(v.content #>> '{}') <> register.plain(a.name)
    and not exists (select from register.value_withdrawal as w where w.value_id = v.id)
    and not exists (select from register.field_value as denial
      where denial.actor_id = v.actor_id and denial.field = 'other_names' and denial.content -> 'not' = v.content
        and denial.entered_at > v.entered_at
        and not exists (select from register.value_withdrawal as w where w.value_id = denial.id));
