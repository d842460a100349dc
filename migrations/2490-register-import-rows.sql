-- A draft's rows hold the ids that their new actors will get, so that confirming it does not write them again. The ids are checked
-- when the import is applied, after which its rows cannot change.

alter table register.import_row drop constraint import_row_actor_id_fkey;

create function register.refuse_missing_actors() returns trigger language plpgsql set jit = off as $$
begin
  if exists (select from register.import_row as r where r.import_id = new.id and r.actor_id is not null
      and (select true from register.actor as a where a.id = r.actor_id) is null) then
    raise foreign_key_violation using constraint = 'import_row_actor_id_fkey', message = 'IMPORT_ROW_WITHOUT_ACTOR';
  end if;
  return new;
end $$;

create trigger import_actors_exist before update of state on register.import
  for each row when (new.state = 'applied') execute function register.refuse_missing_actors();

-- A new actor's `changed_in` is its default. Without a trigger before each row, COPY writes rows in groups.
drop trigger actor_change_noted on register.actor;
create trigger actor_change_noted before update on register.actor
  for each row execute function register.note_actor_change();
