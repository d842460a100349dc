-- Corrections and withdrawals of the records that have no table of their own for it. The author is in the journal.
create table evidence.correction (
  kind       text not null,
  record_id  text not null,
  number     integer not null check (number > 0),
  action     text not null check (action in ('corrected', 'withdrawn', 'restored')),
  -- The values that replace the record's own, earlier corrections included.
  content    jsonb not null,
  -- What the changed fields of the form held before.
  former     jsonb not null,
  reason     text not null check (reason <> ''),
  title      jsonb not null,
  -- The page that lists this correction, and the record's correction form.
  listed_on  text not null,
  form_path  text not null,
  at         timestamptz not null,
  constraint correction_number primary key (kind, record_id, number)
);
create index correction_listed_on on evidence.correction (listed_on);
create trigger only_added before update or delete or truncate on evidence.correction
  for each statement execute function journal.refuse_change();

create view evidence.latest_correction as
select * from evidence.correction as one
where not exists (
  select from evidence.correction as later
  where later.kind = one.kind and later.record_id = one.record_id and later.number > one.number);

-- The key of a correction could name a confidential record, so only its kind and number appear in verdicts.
select journal.seal_table('evidence.correction', 'append-only', 'kind, number',
  'record_id, action, content, former, reason, title, listed_on, form_path, at');
select journal.seal_existing();
