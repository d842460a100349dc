-- On a territory's site: its application at the office that it follows, and the commitments whose progress its lead publishes.
alter table label.external_call
  -- Blank once the lead has said that it is none of the office's.
  add column office_slug text,
  add column office_record jsonb,
  add column shared_commitments jsonb;

-- On the office's site: what a territory's summary says of the commitments of one application.
create table evidence.commitment_report (
  subject   text primary key,
  -- network.member, without a key across schemas.
  member_id uuid not null,
  content   jsonb not null,
  -- When this content was first read.
  read_on   date not null
);

select journal.seal_table('label.external_call#2', 'mutable', 'candidature_id', 'office_slug, office_record, shared_commitments');
select journal.seal_table('evidence.commitment_report', 'mutable', 'subject', 'member_id, content, read_on');
select journal.seal_existing();
