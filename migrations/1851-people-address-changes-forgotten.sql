-- A record that is deleted for good leaves no former name or address. An open question stays: only its answer removes a copied refusal.
create function people.forget_address_changes() returns trigger language plpgsql as $$
begin
  delete from people.address_change where state <> 'asked' and record_id in (select id from removed);
  return null;
end $$;
create trigger address_changes_forgotten after delete on register.contact
  referencing old table as removed for each statement execute function people.forget_address_changes();
create trigger address_changes_forgotten after delete on register.membership
  referencing old table as removed for each statement execute function people.forget_address_changes();
create trigger address_changes_forgotten after delete on events.registration
  referencing old table as removed for each statement execute function people.forget_address_changes();
