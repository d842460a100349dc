-- An own column may hold e-mail addresses or phone numbers.
alter table register.own_column drop constraint own_column_type_check;
alter table register.own_column add constraint own_column_type_check
  check (type in ('text', 'number', 'date', 'boolean', 'choice', 'choices', 'link', 'email', 'phone'));

-- The team's table keeps the main contacts in memory, to filter and sort by. Contacts are not sealed, so this tells it what changed.
create function register.note_contacts() returns trigger language plpgsql as $$
begin
  perform register.note_actors(array(select actor_id from changed));
  return null;
end $$;
create trigger contact_added_noted after insert on register.contact
  referencing new table as changed for each statement execute function register.note_contacts();
create trigger contact_edited_noted after update on register.contact
  referencing new table as changed for each statement execute function register.note_contacts();
create trigger contact_deleted_noted after delete on register.contact
  referencing old table as changed for each statement execute function register.note_contacts();
