-- A hash of each record of a list of the API, and when it last changed. `list` is a hash of the resource and its reader.
-- A null version is a record that left the list. The row with an empty `record_id` dates the last comparison.
create table people.api_version (
  list text not null,
  record_id text not null,
  version text,
  changed_at timestamptz not null,
  primary key (list, record_id)
);

-- Tokens that exist already do not reach the private resources that were added after them.
alter table people.api_token add column limited boolean not null default true;
