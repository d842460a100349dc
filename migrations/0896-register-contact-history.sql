-- The history holds a contact's or a note's earlier values only as long as the contact or the note exists,
-- whatever removes it: an erasure, the bin or the retention job.
create index change_record on register.change ((cells -> 0 ->> 'recordId'))
  where cells -> 0 ->> 'key' in ('contactAdded', 'contactEdited', 'noteAdded', 'noteEdited');

create function register.forget_record_changes() returns trigger language plpgsql as $$
begin
  delete from register.change
  where cells -> 0 ->> 'key' in ('contactAdded', 'contactEdited', 'noteAdded', 'noteEdited')
    and cells -> 0 ->> 'recordId' = old.id::text;
  return null;
end $$;

create trigger contact_changes_forgotten after delete on register.contact
  for each row execute function register.forget_record_changes();
create trigger note_changes_forgotten after delete on register.note
  for each row execute function register.forget_record_changes();
