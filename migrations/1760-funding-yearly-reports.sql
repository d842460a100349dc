-- The day on which the first yearly report is due. Null: the terms require none.
alter table funding.proposal add column yearly_report_on date;

-- Reopening an award withdraws any waiver, and makes its accepted final report, if it has one, a progress report.
alter table funding.report_waiver
  add column reopening_reasons text check (reopening_reasons <> ''),
  add column reopened_report_id uuid references funding.report (id),
  add constraint report_reopened_once unique (reopened_report_id),
  add constraint reopening_waives_nothing check (reasons is null or reopening_reasons is null);

-- The startups that a beneficiary lists for its next report. The last row counts, and the report keeps a copy.
create table funding.startup_list (
  seq             bigint generated always as identity primary key,
  application_id  uuid not null references funding.agreement (application_id),
  startups        jsonb not null,
  at              timestamptz not null
);
create index startup_list_application on funding.startup_list (application_id);
create trigger only_added before update or delete or truncate on funding.startup_list
  for each statement execute function journal.refuse_change();

alter table funding.report add column startups jsonb;

select journal.seal_table('funding.proposal#2', 'append-only', 'id', 'yearly_report_on');
select journal.seal_table('funding.report_waiver#2', 'append-only', 'seq', 'reopening_reasons, reopened_report_id');
select journal.seal_table('funding.report#4', 'append-only', 'id', 'startups');
select journal.seal_table('funding.startup_list', 'append-only', 'seq', 'application_id, startups, at');
select journal.seal_existing();
