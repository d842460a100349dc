-- A call that is not published yet has no row in funding.call, so nothing that reads calls can show it.
-- Its working copy holds its envelope and its form beside its questionnaire, and `call_id` is the id that it will have.
alter table funding.questionnaire_copy
  drop constraint questionnaire_copy_call_id_fkey,
  add column envelope_id uuid references funding.envelope (id),
  add column call jsonb,
  add constraint questionnaire_copy_draft check ((envelope_id is null) = (call is null));

select journal.seal_table('funding.questionnaire_copy#2', 'mutable', 'call_id', 'envelope_id, call');
select journal.seal_existing();
