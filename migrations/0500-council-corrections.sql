-- A correction of a count, an attendance entry or a text. The rows that it corrects stay as they are: `body` holds what is
-- shown before and after, and the corrected values that readers lay over the record.
create table council.correction (
  sitting_id     uuid not null references council.sitting (id),
  number         integer not null check (number > 0),
  kind           text not null check (kind in ('count', 'attendance', 'text')),
  reason         text not null check (reason <> ''),
  body           jsonb not null,
  -- The number that a published extract bore, as @CTES writes it: automatic numbering does not give it again.
  former_number  text,
  at             timestamptz not null,
  primary key (sitting_id, number)
);
create trigger correction_only_added before update or delete or truncate on council.correction
  for each statement execute function journal.refuse_change();

-- When the extracts of a correction were sent to the préfecture; the last row counts.
create table council.correction_transmission (
  sitting_id  uuid not null,
  number      integer not null,
  rank        integer not null check (rank > 0),
  sent_on     date not null,
  at          timestamptz not null,
  primary key (sitting_id, number, rank),
  foreign key (sitting_id, number) references council.correction (sitting_id, number)
);
create trigger correction_transmission_only_added before update or delete or truncate on council.correction_transmission
  for each statement execute function journal.refuse_change();

select journal.seal_table('council.correction', 'append-only', 'sitting_id, number', 'kind, reason, body, former_number, at');
select journal.seal_table('council.correction_transmission', 'append-only', 'sitting_id, number, rank', 'sent_on, at');
select journal.seal_existing();
