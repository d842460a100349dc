-- A call's waiting list. The call is an opaque subject, and needs no jury.
create table jury.waiting (
  id              uuid primary key,
  subject         text not null,
  application_id  uuid not null,
  -- From 1. Applications that nothing sets apart share a position.
  position        integer not null check (position > 0),
  -- The amount that the manager had in mind; null where the call gives no money.
  cents           bigint check (cents > 0),
  -- The cents or the places that were left when the list was last confirmed; null without a limit.
  remainder       bigint,
  at              timestamptz not null,
  constraint waiting_once unique (subject, application_id)
);

-- Verdicts are public, so the key names no application.
select journal.seal_table('jury.waiting', 'mutable', 'id', 'subject, application_id, position, cents, remainder, at');
select journal.seal_existing();
