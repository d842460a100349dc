-- `duplicate`: the profiles did not show two SIRENs. `same_company`: they did, and somebody said that they are one company.
-- `purchase`: they did, and nobody said so. Null in merges from before the question was asked.
alter table register.merge add column kind text check (kind in ('duplicate', 'same_company', 'purchase'));

-- An earlier merge is a purchase if the kept profile had a SIREN of its own, never that of the other, and the team did not choose to
-- show the other's.
create view register.standing_merge as
  select m.id, m.absorbed_id, m.survivor_id, coalesce(m.kind, case
    when (select bool_and(v.content <> to_jsonb(a.siren::text)) from register.field_value as v
        where v.actor_id = m.survivor_id and v.field = 'siren' and jsonb_typeof(v.content) = 'string' and v.entered_at <= m.at
          and not exists (select from register.value_withdrawal as w where w.value_id = v.id and w.at <= m.at))
      and not exists (select from register.standing_choice as c join register.field_value as v on v.id = c.value_id
        where c.actor_id = m.survivor_id and c.field = 'siren' and v.content = to_jsonb(a.siren::text))
    then 'purchase' else 'duplicate' end) as kind
  from register.merge as m join register.actor as a on a.id = m.absorbed_id
  where not exists (select from register.merge_undo as u where u.merge_id = m.id);

-- Follows a profile's merges for as long as they are of these kinds.
create function register.follow_merges(p_actor uuid, p_kinds text[]) returns uuid language plpgsql stable parallel safe as $$
declare
  v_next uuid;
begin
  while exists (select from register.actor where id = p_actor and merged_into is not null) loop
    select survivor_id into v_next from register.standing_merge where absorbed_id = p_actor and kind = any(p_kinds);
    exit when not found;
    p_actor := v_next;
  end loop;
  return p_actor;
end $$;

-- The profile that holds what this one earned: a place in a cohort, a credential, an award. Unlike `survivor`, it stops at a purchase.
create function register.holder(p_actor uuid) returns uuid language sql stable parallel safe
return register.follow_merges(p_actor, array['duplicate', 'same_company']);

-- As before, with where a value comes from. The closing date and the position of another SIREN do not follow a merge.
create or replace view register.standing_value as
  select v.id, v.rank, v.actor_id, v.field, v.content, v.source_id, v.mark, v.read_on, v.import_id, v.line, v.mandate_id,
    v.entered_at, v.actor_id as bearer_id, null::text as merged_from
  from register.field_value as v
  where not exists (select from register.value_withdrawal as w where w.value_id = v.id)
    and not exists (select from register.actor as a where a.id = v.actor_id and a.survivor_id is not null)
  union all
  select v.id, v.rank, a.survivor_id, case v.field when 'name' then 'other_names' else v.field end, v.content, v.source_id, v.mark,
    v.read_on, v.import_id, v.line, v.mandate_id, v.entered_at, v.actor_id,
    case when register.follow_merges(a.id, array['duplicate']) = a.survivor_id then 'duplicate' else 'other_siren' end
  from register.actor as a join register.field_value as v on v.actor_id = a.id
  where a.survivor_id is not null and not exists (select from register.value_withdrawal as w where w.value_id = v.id)
    and (v.field not in ('active_until', 'position') or register.follow_merges(a.id, array['duplicate']) = a.survivor_id);

select journal.seal_table('register.merge#2', 'append-only', 'id', 'kind');
select journal.seal_existing();
