-- A territory answers a call that is run outside this instance. Its application is a row of label.candidature that only its team
-- ever sees, and its questions are unpublished versions in label.edition.
alter table label.candidature
  drop constraint candidature_known_from_check,
  add constraint candidature_known_from_check check (known_from in ('opening', 'deposit', 'never'));

-- The territory that keeps this call for itself; null for a published call.
alter table label.edition add column organisation_id uuid;

-- What the team recorded about such an application. Days are YYYY-MM-DD.
create table label.external_call (
  candidature_id  uuid primary key references label.candidature (id),
  organiser       text not null,
  filed_on        text,
  -- The number of the version in label.deposit that was sent.
  deposit         integer,
  reference       text not null default '',
  decision        text check (decision in ('awarded', 'refused', 'withdrawn')),
  decided_on      text,
  label_from      text,
  label_until     text,
  note            text not null default '',
  foreign key (candidature_id, deposit) references label.deposit (candidature_id, number),
  check ((filed_on is null) = (deposit is null)),
  check ((decision is null) = (decided_on is null))
);

create index entry_made_private on journal.entry (subject) where event = 'subject.made_private';

select journal.seal_table('label.edition#2', 'append-only', 'id', 'organisation_id');
select journal.seal_table('label.external_call', 'mutable', 'candidature_id', 'organiser, filed_on, deposit, reference, decision, decided_on, label_from, label_until, note');
select journal.seal_existing();
