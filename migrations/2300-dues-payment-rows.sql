-- What a membership has received, owes and has settled is derived from these rows. Its own columns `paid`, `part_paid_cents`,
-- `paid_on`, `payment_method` and `payment_reference` now only record what its last write gave, for its mail and its webhooks.
create table register.dues_payment (
  id             uuid primary key,
  rank           bigint not null generated always as identity,
  membership_id  uuid not null references register.membership (id) on delete cascade,
  -- Null for dues that were marked as paid without an amount.
  cents          bigint check (cents >= 0),
  paid_on        date,
  method         text,
  reference      text,
  -- Recorded by marking the dues as paid: its amount is what the other payments left.
  is_balance     boolean not null,
  -- A removed payment stays, so that its file does not bring it back.
  is_removed     boolean not null default false,
  -- The amount, day and reference that a file gave.
  imported       jsonb,
  -- The total received that a file gave with it, or that stood before its first correction.
  total_cents    bigint,
  -- The last import or bulk action, and the values that undo it: null if it added the row.
  change_id      uuid,
  earlier        jsonb,
  constraint dues_payment_amount check (cents is not null or is_balance)
);
create index dues_payment_of_membership on register.dues_payment (membership_id);
create index dues_payment_of_change on register.dues_payment (change_id);

-- A cell that marked dues as paid kept their part payment, and one that marked them as unpaid kept the payment's details.
with held as (
  select *, case when not paid or part_paid_cents < dues_cents then part_paid_cents end as part from register.membership)
insert into register.dues_payment (id, membership_id, cents, paid_on, method, reference, is_balance, is_removed)
select payment_id, id, cents, paid_on, method, reference, is_balance, is_removed from (
  select (left(id::text, 24) || left(md5(id::text), 12))::uuid as payment_id, id, part as cents, null::date as paid_on,
    null as method, null as reference, false as is_balance, false as is_removed
  from held where part is not null
  union all
  select id, id, case when dues_cents is not null then greatest(dues_cents - coalesce(part, 0), 0) end, paid_on,
    payment_method, payment_reference, true, not paid
  from held where paid or num_nonnulls(paid_on, payment_method, payment_reference) > 0) as payment
order by id, is_balance;

select journal.seal_table('register.dues_payment', 'mutable', 'id',
  'rank, membership_id, cents, paid_on, method, reference, is_balance, is_removed, imported, total_cents, change_id, earlier');
select journal.seal_existing();
