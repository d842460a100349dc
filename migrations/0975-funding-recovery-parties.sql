-- The addresses and the signatory that a notice or a decision states. Null for earlier ones, whose documents stay as they were issued.
alter table funding.recovery add column parties jsonb;
alter table funding.recovery_claim
  add column parties jsonb,
  add column signatory text;

select journal.seal_table('funding.recovery#975', 'append-only', 'id', 'parties');
select journal.seal_table('funding.recovery_claim#975', 'append-only', 'recovery_id, version', 'parties, signatory');
select journal.seal_existing();
