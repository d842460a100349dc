-- What a call's progress reports ask. `measures` is null until the manager chooses among the shipped indicators.
create table funding.report_form (
  call_id        uuid primary key references funding.call (id),
  questionnaire  jsonb not null,
  measures       jsonb,
  at             timestamptz not null
);

-- The questions that a report answered, with its answers. Null if there were none.
alter table funding.report add column replies jsonb;

select journal.seal_table('funding.report_form', 'mutable', 'call_id', 'questionnaire, measures, at');
select journal.seal_table('funding.report#2', 'append-only', 'id', 'replies');
select journal.seal_existing();
