-- Answers are append-only, so a request whose decision is undone in the inbox waits again as a copy.
alter table register.company_fact_request add column reopens uuid references register.company_fact_request (id),
  add constraint company_fact_request_reopened_once unique (reopens);
create index company_fact_request_actor on register.company_fact_request (actor_id);

select journal.seal_table('register.company_fact_request#2', 'append-only', 'id', 'reopens');
select journal.seal_existing();
