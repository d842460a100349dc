-- A deleted contact or note stays in its table until it is purged, so that it can be restored and an erasure still finds it.
-- Rows deleted together share a deletion id.
alter table register.contact
  add column deletion_id uuid,
  add column deleted_at timestamptz,
  add constraint contact_deletion_dated check ((deletion_id is null) = (deleted_at is null)),
  drop constraint contact_address_once;
create unique index contact_address_once on register.contact (actor_id, email) where deleted_at is null;
drop index register.contact_one_main;
create unique index contact_one_main on register.contact (actor_id) where main and deleted_at is null;

alter table register.note
  add column deletion_id uuid,
  add column deleted_at timestamptz,
  add constraint note_deletion_dated check ((deletion_id is null) = (deleted_at is null));
