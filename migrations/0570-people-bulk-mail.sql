-- Bulk mail leaves after every other message, and its text ends with the address that unsubscribes its recipient.
alter table people.outbox_message add column bulk boolean not null default false;
create index outbox_next on people.outbox_message (bulk, created_at) where state = 'waiting';

create table people.unsubscribe_link (
  token_hash    text primary key,
  mailbox_hash  text not null,
  message_id    uuid not null references people.outbox_message (id) on delete cascade
);
create index unsubscribe_link_message on people.unsubscribe_link (message_id);

-- The mailboxes that refuse bulk mail. Only the hash is kept, so that the refusal outlives an erasure.
create table people.unsubscription (
  mailbox_hash  text primary key,
  at            timestamptz not null
);
