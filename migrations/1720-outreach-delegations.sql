-- What a delegation's page shows. `stands` has each member's stand, by its slug or by `siren:` and its SIREN.
alter table outreach.mission_plan add column intro jsonb, add column picture jsonb, add column stands jsonb;

-- A total of the delegates' answers says how many of them it covers.
alter table outreach.mission_result add column answered integer, add column delegates integer,
  drop constraint mission_result_measure_check,
  add constraint mission_result_measure_check
    check (measure in ('contacts', 'press', 'investment', 'settlements', 'planned', 'spent', 'contracts'));

-- One row for each mailed link, and one for each answer. A company's latest answer counts.
create table outreach.mission_answer (
  id uuid primary key,
  mission text not null references outreach.mission (slug),
  delegate text not null,
  token_hash text unique,
  email text,
  expires_at timestamptz,
  answer jsonb,
  revision integer,
  at timestamptz not null,
  constraint mission_answer_revision unique (mission, revision),
  check ((answer is null) = (revision is null))
);

select journal.seal_table('outreach.mission_plan#2', 'append-only', 'seq', 'intro, picture, stands');
select journal.seal_table('outreach.mission_result#2', 'append-only', 'seq', 'answered, delegates');
select journal.seal_existing();
