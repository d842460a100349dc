-- An objection to one organisation's mailings, or an address that does not exist. Only hashes are kept, so that it outlives an erasure.
-- An objection covers the whole mailbox; a dead address, only that spelling. `import_id` is set while one import alone has said it.
create table people.mail_refusal (
  organisation_id  uuid not null references people.organisation (id),
  address_hash     text not null,
  status           text not null check (status in ('objected', 'dead')),
  mailbox_hash     text not null,
  since            date not null,
  source           text not null check (source in ('team', 'import', 'api', 'mail_server')),
  import_id        uuid,
  primary key (organisation_id, address_hash, status)
);
create index mail_refusal_mailbox on people.mail_refusal (mailbox_hash);
create index unsubscribe_link_mailbox on people.unsubscribe_link (mailbox_hash);
