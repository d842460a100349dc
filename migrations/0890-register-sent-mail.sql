-- Which organisation a message of the team was about. Only the team reads it. The recipient, the subject and the text are in the
-- outbox, which erases them; this row then keeps the date.
-- A row stays on the profile that was written to: reads follow merges.
create table register.sent_mail (
  id           uuid primary key,
  actor_id     uuid not null references register.actor (id),
  message_id   uuid not null references people.outbox_message (id),
  at           timestamptz not null,
  mandate_id   uuid not null references people.mandate (id),
  -- The path of the list that it was sent from, and the saved view that was open.
  list         text not null,
  view_id      uuid references register.saved_view (id),
  is_reminder  boolean not null
);
create index sent_mail_actor on register.sent_mail (actor_id, at);
create index sent_mail_message on register.sent_mail (message_id);

-- For the mail that an organisation's contacts got by other ways, such as an event's.
create index outbox_recipient on people.outbox_message (lower(recipient)) where erased_at is null;

select journal.seal_table('register.sent_mail', 'mutable', 'id', 'actor_id, message_id, at, mandate_id, list, view_id, is_reminder');
select journal.seal_existing();
