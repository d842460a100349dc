-- The territory that runs a mission. Null for the programme's.
alter table outreach.mission add column owner_id uuid references people.organisation (id);

-- A mission's budget, in cents, is dated, sourced and corrected like its results.
alter table outreach.mission_result drop constraint mission_result_measure_check,
  add constraint mission_result_measure_check
    check (measure in ('contacts', 'press', 'investment', 'settlements', 'planned', 'spent'));

select journal.seal_table('outreach.mission#2', 'append-only', 'slug', 'owner_id');
select journal.seal_existing();
