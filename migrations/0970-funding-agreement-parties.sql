-- The addresses and representatives that a draft amendment names; null for earlier drafts.
alter table funding.amendment add column parties jsonb;

-- An agreement or an amendment keeps its parties' details with its text. The next document takes the latest.
create index document_funder on funding.document ((content #>> '{parties,funder,key}'), seq)
  where content #>> '{parties,funder,key}' is not null;
create index document_beneficiary on funding.document ((content #>> '{parties,beneficiary,key}'), seq)
  where content #>> '{parties,beneficiary,key}' is not null;

select journal.seal_table('funding.amendment#970', 'append-only', 'proposal_id', 'parties');
select journal.seal_existing();
