-- The rapporteur can be replaced until the vote, for instance when they must withdraw. The agenda that was sent keeps its text.
create or replace function council.refuse_convened_item() returns trigger language plpgsql as $$
begin
  if not exists (select from council.convocation
                 where sitting_id = (case tg_op when 'INSERT' then new.sitting_id else old.sitting_id end)) then
    if tg_op = 'DELETE' then return old; end if;
    return new;
  end if;
  if tg_op = 'INSERT' and new.amends_item_id is not null then return new; end if;
  if tg_op = 'UPDATE'
    and (new.rapporteur is not distinct from old.rapporteur or old.state in ('scheduled', 'under_discussion'))
    and (new.id, new.sitting_id, new.rank, new.title_fr, new.title_en, new.object, new.subject,
         new.matter_code, new.carried_from, new.amends_item_id)
      is not distinct from
      (old.id, old.sitting_id, old.rank, old.title_fr, old.title_en, old.object, old.subject,
       old.matter_code, old.carried_from, old.amends_item_id)
  then
    return new;
  end if;
  raise exception 'AGENDA_FROZEN';
end $$;
