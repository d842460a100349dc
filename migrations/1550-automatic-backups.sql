-- Both tables describe the installation and change without a journal entry, so they are not sealed.

-- No row: nobody has chosen yet, as after an upgrade. No backup is made and no alert is mailed.
create table totem.backup_settings (
  is_only boolean primary key default true check (is_only),
  -- Part of each backup's name, so that an instance never deletes another's.
  series text not null default left(gen_random_uuid()::text, 8),
  state text not null check (state in ('on', 'off', 'restored')),
  changed_at timestamptz not null,
  -- Its secret key is encrypted with a key derived from the key file.
  bucket jsonb,
  public_key text,
  is_requested boolean not null default false,
  sends_alerts boolean not null,
  -- When each problem was last mailed, by its code.
  alerted jsonb not null default '{}'
);

create table totem.backup (
  name text primary key,
  place text not null,
  -- `found`: it is at its place, and this database has no record of its check, as after a restore.
  state text not null check (state in ('running', 'checked', 'failed', 'found')),
  started_at timestamptz not null,
  ended_at timestamptz,
  report jsonb,
  failure text,
  error text
);
