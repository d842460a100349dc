-- The applications that go to a call's second round. The call is an opaque subject; that round's jury is a panel of its own.
create table jury.shortlist (
  id              uuid primary key,
  subject         text not null,
  application_id  uuid not null,
  at              timestamptz not null,
  constraint shortlist_once unique (subject, application_id)
);

-- Verdicts are public, so the key names no application.
select journal.seal_table('jury.shortlist', 'mutable', 'id', 'subject, application_id, at');
select journal.seal_existing();
