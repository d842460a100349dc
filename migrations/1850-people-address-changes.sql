-- What a contact, a membership or a registration said before its name or its address was replaced.
create table people.address_change (
  id                  uuid primary key,
  record_id           uuid not null,
  organisation_id     uuid not null references people.organisation (id),
  state               text not null check (state in ('partial', 'asked', 'unasked', 'assumed', 'confirmed')),
  former_name         text,
  former_email        text,
  name                text,
  email               text,
  moves_records       boolean not null,
  -- While it is asked: the two mailboxes, and the refusals of the new one that are not copies.
  former_mailbox_hash text,
  mailbox_hash        text,
  own_unsubscription  boolean not null default false,
  own_objection       boolean not null default false,
  at                  timestamptz not null
);
create index address_change_record on people.address_change (record_id);
create index address_change_asked on people.address_change (mailbox_hash) where state = 'asked';
create unique index address_change_partial_once on people.address_change (record_id) where state = 'partial';

-- A company's memberships already follow a contact whose name and address change together.
create function register.follow_contact_name() returns trigger language plpgsql as $$
begin
  update register.membership set name = new.name
  where email = old.email and name = old.name and register.survivor(actor_id) = register.survivor(new.actor_id);
  return null;
end $$;
create trigger contact_name_followed after update of name on register.contact
  for each row when (old.email = new.email and old.name is not null and old.name is distinct from new.name)
  execute function register.follow_contact_name();
