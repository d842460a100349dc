-- How many memberships an import recorded. It is unknown for earlier imports.
alter table register.import add column membership_count integer;
