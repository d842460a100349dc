-- The team's own words in the mail that carries a champion's badge, as last written.
create table champions.cohort_message (
  cohort_id  uuid primary key references champions.cohort (id),
  message    jsonb not null
);

select journal.seal_table('champions.cohort_message', 'mutable', 'cohort_id', 'message');
select journal.seal_existing();
