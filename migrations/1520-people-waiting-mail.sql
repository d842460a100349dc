-- `about`: the records that a message speaks of, checked again when it leaves.
-- `format`: set on a message that a person wrote, who may stop it. Older messages are plain text.
alter table people.outbox_message
  add column about jsonb,
  add column format text check (format in ('plain', 'markdown')),
  drop constraint outbox_message_failure_check,
  add constraint outbox_message_failure_check check (failure in (
    'permanent', 'temporary', 'configuration', 'quota', 'unconfirmed', 'expired', 'outdated', 'stopped', 'refused'));
