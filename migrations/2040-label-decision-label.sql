-- The label that the decision is about, where the call has several: {key, name}. Null otherwise, and before release 0.9.
alter table label.decision_text add column label jsonb;

select journal.seal_table('label.decision_text#2040', 'append-only', 'decision_id, version', 'label');
select journal.seal_existing();
