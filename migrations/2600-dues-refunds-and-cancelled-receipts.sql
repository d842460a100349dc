-- A refund is a payment with a negative amount.
alter table register.dues_payment drop constraint dues_payment_cents_check,
  add constraint dues_balance_not_negative check (cents >= 0 or not is_balance);

-- 'changed': a receipt was outdated by a change to the payments, and the member has not been told yet.
alter table register.membership drop constraint membership_announced,
  add constraint membership_announced check (announced in ('nothing', 'member', 'paid', 'changed'));

-- A receipt for no amount only cancels earlier ones.
alter table register.dues_receipt drop constraint dues_receipt_cents_check,
  add constraint dues_receipt_cents_check check (cents >= 0),
  -- The numbers of the receipts that it cancels.
  add column replaces jsonb not null default '[]',
  -- After a merge, the other memberships whose payments it lists.
  add column also_for uuid[] not null default '{}';

alter table register.dues_receipt disable trigger dues_receipt_only_added;
update register.dues_receipt set replaces = to_jsonb(array(
  select found[1]::integer from regexp_matches(document, '"Ce reçu annule et remplace le reçu n°.(\d{1,9})\."', 'g') as found));
update register.dues_receipt as r set also_for = array(
  select distinct earlier.membership_id from register.dues_receipt as earlier
  where earlier.territory_id = r.territory_id and r.replaces @> to_jsonb(earlier.number) and earlier.membership_id <> r.membership_id)
where replaces <> '[]';
alter table register.dues_receipt enable trigger dues_receipt_only_added;

select journal.seal_table('register.dues_receipt#2600', 'append-only', 'id', 'replaces, also_for');
select journal.seal_existing();
