-- Which territory's company counts in a programme's selections when several territories give one SIREN. The latest row counts.
create table champions.siren_choice (
  seq           bigint generated always as identity primary key,
  owner_id      uuid not null references people.organisation (id),
  siren         text not null check (siren ~ '^[0-9]{9}$'),
  -- The territories that gave this SIREN when the choice was made, and those whose companies count.
  among         uuid[] not null,
  counted       uuid[] not null check (cardinality(counted) > 0 and counted <@ among),
  chosen_at     timestamptz not null
);
create index siren_choice_owner on champions.siren_choice (owner_id);
create trigger siren_choice_only_added before update or delete or truncate on champions.siren_choice
  for each statement execute function journal.refuse_change();

select journal.seal_table('champions.siren_choice', 'append-only', 'seq', 'owner_id, siren, among, counted, chosen_at');
select journal.seal_existing();
