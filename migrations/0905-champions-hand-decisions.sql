-- Companies that the owner of a rule set picks or sets aside by hand. The latest row for a company counts.
create table champions.hand_decision (
  seq          bigint generated always as identity primary key,
  rule_set_id  uuid not null references champions.rule_set (id),
  actor_id     uuid not null references register.actor (id),
  -- Null leaves the company to the rules again.
  verdict      text check (verdict in ('in', 'out')),
  reason       text not null check (verdict is null or reason <> ''),
  decided_at   timestamptz not null
);
create index hand_decision_rule_set on champions.hand_decision (rule_set_id);
create index hand_decision_actor on champions.hand_decision (actor_id);
create trigger hand_decision_only_added before update or delete or truncate on champions.hand_decision
  for each statement execute function journal.refuse_change();

-- Those that decided a company's result when a cohort was published. Only the reason for a pick is public.
create table champions.cohort_hand_decision (
  cohort_id  uuid not null references champions.cohort (id),
  actor_id   uuid not null references register.actor (id),
  verdict    text not null check (verdict in ('in', 'out')),
  reason     text not null,
  primary key (cohort_id, actor_id)
);
create index cohort_hand_decision_actor on champions.cohort_hand_decision (actor_id);
create trigger cohort_hand_decision_only_added before update or delete or truncate on champions.cohort_hand_decision
  for each statement execute function journal.refuse_change();

select journal.seal_table('champions.hand_decision', 'append-only', 'seq', 'rule_set_id, actor_id, verdict, reason, decided_at');
select journal.seal_table('champions.cohort_hand_decision', 'append-only', 'cohort_id', 'actor_id, verdict, reason');
select journal.seal_existing();
