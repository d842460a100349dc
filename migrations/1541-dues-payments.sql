alter table register.membership
  add column paid_on date,
  add column payment_method text,
  add column payment_reference text,
  -- The days of its automatic reminders.
  add column reminded_on date[];

-- What the receipt prints of the payment.
alter table register.dues_receipt add column payment jsonb;

-- An automatic reminder has no sender in the team.
alter table register.sent_mail alter column mandate_id drop not null;

create index membership_unlinked on register.membership (territory_id)
  where actor_id is null and organisation is not null and deleted_at is null;

select journal.seal_table('register.membership#3', 'mutable', 'id', 'paid_on, payment_method, payment_reference, reminded_on');
select journal.seal_table('register.dues_receipt#2', 'append-only', 'id', 'payment');
select journal.seal_existing();
