-- Why the person who approved an order trusts an account that is shared with another beneficiary, or that changed.
alter table funding.approval add column account_reason text check (account_reason <> '');

-- The same text as `accountKey`.
create index bank_account_number on funding.bank_account
  ((coalesce(iban, upper(regexp_replace(split_part(details, chr(10), 1), '[^A-Za-z0-9]', '', 'g') collate "C"))));

select journal.seal_table('funding.approval#971', 'append-only', 'order_id', 'account_reason');
select journal.seal_existing();
