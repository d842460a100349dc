-- The number that an act bears, in one series for the whole programme. Null for the acts signed before this series: each bears
-- its rank among its candidature's decisions.
alter table label.decision_act
  add column number integer check (number > 0),
  add constraint decision_act_number unique (number);

select journal.seal_table('label.decision_act#2', 'append-only', 'decision_id', 'number');
select journal.seal_existing();
