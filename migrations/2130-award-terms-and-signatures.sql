-- How a loan or an advance is repaid, a stake sold or a guarantee called, and the contract that the agreement cites.
alter table funding.proposal add column repayment jsonb;

-- Set when an order was approved without a checked signed agreement: whether the approver was shown this and confirmed it.
alter table funding.approval add column unsigned text check (unsigned in ('confirmed', 'unconfirmed'));

-- An order that was moved to a new transfer file, because its former one was never given to the bank.
create table funding.resending (
  order_id uuid not null references funding.sending (order_id),
  former_file_id uuid not null references funding.payment_file (id),
  file_id uuid not null references funding.payment_file (id),
  constraint order_resent_once primary key (order_id, former_file_id),
  check (file_id <> former_file_id)
);
create trigger only_added before delete or update or truncate on funding.resending
  for each statement execute function journal.refuse_change();

select journal.seal_table('funding.proposal#2130', 'append-only', 'id', 'repayment');
select journal.seal_table('funding.approval#2130', 'append-only', 'order_id', 'unsigned');
select journal.seal_table('funding.resending', 'append-only', 'order_id, former_file_id', 'file_id');
select journal.seal_existing();
