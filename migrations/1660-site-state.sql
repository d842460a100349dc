-- Whether this database is the live site or a copy. No row: it is live. It describes the installation, so it is not sealed.
create table totem.site_state (
  is_only boolean primary key default true check (is_only),
  mode text not null default 'live' check (mode in ('live', 'unconfirmed', 'held', 'copy')),
  -- Where the live site runs. Null until its next start.
  address text,
  -- When it was restored, or first started at another address.
  since timestamptz,
  backup_at timestamptz,
  -- Up to when the restore could apply what happened after the backup. Null if it found no record.
  obligations_at timestamptz,
  needs_review boolean not null default false,
  -- By series, the numbers issued after the backup: lists from the record, and one typed by an administrator.
  recorded_numbers jsonb not null default '{}',
  typed_numbers jsonb not null default '{}'
);

-- Lets a restore erase again somebody who had no account.
create table people.erased_address (
  id uuid primary key,
  digest text not null,
  at timestamptz not null
);

-- The last destination away from the data's disk, since the settings were saved.
alter table totem.backup_settings add column outside_place text;
