-- An address that had mail or a refusal when it was replaced. `email` is null if a successor replaced the person.
create table people.former_address (
  id uuid primary key,
  former_email text not null,
  former_mailbox_hash text not null,
  email text,
  -- The territory whose contact it was. Null when an account's owner changed it.
  organisation_id uuid references people.organisation (id),
  at timestamptz not null
);
create index former_address_email on people.former_address (email);
create index former_address_mailbox on people.former_address (former_mailbox_hash);

alter table people.outbox_message drop constraint outbox_message_failure_check,
  add constraint outbox_message_failure_check check (failure in (
    'permanent', 'temporary', 'configuration', 'quota', 'unconfirmed', 'expired', 'outdated', 'stopped', 'refused', 'stale'));

-- The period of jurors and applicants. An upgraded site has none until its administrator chooses.
alter table people.retention
  add column call_days integer default 1825 check (call_days between 30 and 3650),
  add column asks_call_days boolean not null default false;
insert into people.retention (mail_days, withdrawn_file_days) select 365, 90 from totem.instance on conflict do nothing;
update people.retention set call_days = null, asks_call_days = true;
