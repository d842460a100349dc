-- Surveys used to store a year's funds raised as a round without a kind. Facts are never rewritten, so this lists those rounds and
-- their corrections, which are read as the kind `year_total`. Nothing is added to it afterwards.
create table register.earlier_year_total (
  fact_id  uuid primary key references register.company_fact (id)
);

with recursive chain (id) as (
  select jsonb_array_elements_text(undo #> '{written,roundIds}')::uuid from register.survey_decision
  where jsonb_typeof(undo #> '{written,roundIds}') = 'array'
  union select f.id from chain join register.company_fact as f on f.replaces = chain.id
)
insert into register.earlier_year_total (fact_id)
select id from chain join register.company_fact using (id) where type = 'round' and kind is null and length(date) = 4;

create trigger earlier_year_total_only_added before update or delete or truncate on register.earlier_year_total
  for each statement execute function journal.refuse_change();

select journal.seal_table('register.earlier_year_total', 'append-only', 'fact_id', '');
select journal.seal_existing();
