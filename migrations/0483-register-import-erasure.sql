-- What undoes an import's change to a contact. It is not sealed, and is deleted with the contact.
create table register.contact_undo (
  import_id   uuid not null references register.import (id),
  contact_id  uuid not null references register.contact (id) on delete cascade,
  -- The contact's values before the import. Null if the import added it.
  earlier     jsonb,
  primary key (import_id, contact_id)
);
create index contact_undo_contact on register.contact_undo (contact_id);

-- An uploaded list that is not kept, because it may hold personal data.
create table register.import_file_deletion (
  file_id  uuid primary key references register.import_file (id),
  at       timestamptz not null
);
create trigger import_file_deletion_only_added before update or delete or truncate on register.import_file_deletion
  for each statement execute function journal.refuse_change();

create view register.kept_import_file as
  select * from register.import_file where not exists (select from register.import_file_deletion where file_id = id);

-- Records the deletion of a team's uploads of these bytes, unless one of its drafts needs them or they were imported as a list
-- without contacts. An import that held contacts has no sheet left in `seen`.
create function register.discard_import_file(p_team uuid, p_sha256 text, p_at timestamptz) returns void language sql as $$
  insert into register.import_file_deletion (file_id, at)
  select id, p_at from register.kept_import_file where organisation_id = p_team and sha256 = p_sha256 and (
    select coalesce(bool_and(state <> 'draft') and bool_or(seen -> 'sheets' = '[]'), true) from register.import
    where organisation_id = p_team and file_sha256 = p_sha256 and state <> 'abandoned')
  on conflict do nothing
$$;

-- Abandons a draft, and deletes what was read from its file.
create function register.abandon_import(p_id uuid) returns void language plpgsql as $$
begin
  update register.import set state = 'abandoned', seen = jsonb_set(seen, '{sheets}', '[]') where id = p_id and state = 'draft';
  if not found then return; end if;
  delete from register.import_row where import_id = p_id;
  delete from register.company_fact_import where id = p_id and state = 'draft';
end $$;

select journal.seal_table('register.import_file_deletion', 'append-only', 'file_id', 'at');
select journal.seal_existing();
