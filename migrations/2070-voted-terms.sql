-- What the commitment said when its resolution was confirmed, so that a later change does not read as voted.
alter table evidence.commitment_resolution add column terms jsonb;

select journal.seal_table('evidence.commitment_resolution#2', 'mutable', 'commitment_id', 'terms');
select journal.seal_existing();
