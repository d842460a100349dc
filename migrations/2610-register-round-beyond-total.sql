-- For a round in the year of a stated total to date: that total in cents if it does not include the round, 0 if it does.
alter table register.company_fact add column beyond_total bigint check (beyond_total >= 0);

create or replace view register.standing_company_fact as
  select f.* from register.company_fact as f
  where not exists (select from register.company_fact_withdrawal as w where w.fact_id = f.id);

select journal.seal_table('register.company_fact#2', 'append-only', 'id', 'beyond_total');
select journal.seal_existing();
