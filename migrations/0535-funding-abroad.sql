-- An applicant established abroad has a country and a registration number instead of a SIRET.
alter table funding.application
  alter column siret drop not null,
  add column country text check (country ~ '^[A-Z]{2}$'),
  add column registration text check (registration ~ '[A-Za-z0-9]'),
  add constraint application_identified check (num_nonnulls(country, registration) = case when siret is null then 2 else 0 end);

-- The same text as `legalUnitOf`, for an applicant abroad.
create index application_abroad on funding.application
  ((country || '-' || upper(regexp_replace(registration, '[^A-Za-z0-9]', '', 'g') collate "C"))) where country is not null;

-- `holder` is the name that the bank has; null: the beneficiary's. `details` describes an account that has no IBAN.
alter table funding.bank_account
  alter column iban drop not null,
  add column holder text check (holder <> ''),
  add column details text check (details <> ''),
  add constraint bank_account_described check (num_nonnulls(iban, details) = 1);

-- A receipt in another currency. Its euro value is part of what its report says was spent.
create table funding.foreign_receipt (
  report_id  uuid not null references funding.report (id),
  rank       integer not null,
  label      text not null,
  currency   text not null check (currency ~ '^[A-Z]{3}$' and currency <> 'EUR'),
  amount     numeric not null check (amount > 0),
  -- Units of the currency for one euro, on `on_day`.
  rate       numeric not null check (rate > 0),
  on_day     date not null,
  cents      funding.cents not null,
  primary key (report_id, rank)
);
create trigger only_added before update or delete or truncate on funding.foreign_receipt
  for each statement execute function journal.refuse_change();

select journal.seal_table('funding.application#535', 'append-only', 'id', 'country, registration');
select journal.seal_table('funding.bank_account#535', 'append-only', 'id', 'holder, details');
select journal.seal_table('funding.foreign_receipt', 'append-only', 'report_id, rank', 'label, currency, amount, rate, on_day, cents');
select journal.seal_existing();
