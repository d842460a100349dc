-- The manager lets an award close without its final report. The last row counts. Without `reasons`, it withdraws the waiver.
create table funding.report_waiver (
  seq             bigint generated always as identity primary key,
  application_id  uuid not null references funding.agreement (application_id),
  reasons         text check (reasons <> ''),
  on_day          date not null,
  at              timestamptz not null
);
create index report_waiver_application on funding.report_waiver (application_id);

create trigger only_added before update or delete or truncate on funding.report_waiver
  for each statement execute function journal.refuse_change();

select journal.seal_table('funding.report_waiver', 'append-only', 'seq', 'application_id, reasons, on_day, at');
select journal.seal_existing();
