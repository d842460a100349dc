-- A list's next version withdraws the facts that it corrects or drops. That is no decision of the team, and undoing it brings them back.
alter table register.company_fact_withdrawal add column import_id uuid references register.company_fact_import (id);
create index company_fact_withdrawal_import on register.company_fact_withdrawal (import_id) where import_id is not null;

select journal.seal_table('register.company_fact_withdrawal#2', 'append-only', 'fact_id', 'import_id');
select journal.seal_existing();
