-- The members of a cohort made of a call's winners, at its publication and after each change. The latest row counts.
create table champions.cohort_roster (
  cohort_id  uuid not null references champions.cohort (id),
  number     integer not null check (number >= 0),
  -- By actor's id, the number of the roster with which it last joined.
  members    jsonb not null,
  call_path  text not null,
  figure_id  uuid not null references evidence.figure (id),
  at         timestamptz not null,
  primary key (cohort_id, number)
);
create trigger cohort_roster_only_added before update or delete or truncate on champions.cohort_roster
  for each statement execute function journal.refuse_change();

select journal.seal_table('champions.cohort_roster', 'append-only', 'cohort_id, number', 'members, call_path, figure_id, at');
select journal.seal_existing();
