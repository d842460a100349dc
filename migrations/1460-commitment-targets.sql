-- The value that a commitment promises for an indicator: its key, its name and the number.
alter table evidence.commitment add column target jsonb;
select journal.seal_table('evidence.commitment#2', 'append-only', 'id', 'target');
select journal.seal_existing();
