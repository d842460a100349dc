-- A file may state several payments of one award, and a later file may add some.
create table funding.imported_payment (
  -- The idempotency key of its ledger entry, which names the import.
  entry_key       text primary key,
  application_id  uuid not null references funding.imported_award (application_id),
  cents           funding.cents not null
);
create trigger only_added before update or delete or truncate on funding.imported_payment
  for each statement execute function journal.refuse_change();

-- A payment without a second person is still limited to what a file states, once. A reversal mirrors its entry.
drop index funding.entry_past_payment_once;
create or replace function funding.check_past_payment() returns trigger language plpgsql as $$
begin
  if new.reverses is null and not exists (
    select from funding.imported_payment where entry_key = new.key and application_id = new.award_id and cents = new.cents
  ) then raise exception 'FOUR_EYES'; end if;
  return new;
end $$;

select journal.seal_table('funding.imported_payment', 'append-only', 'entry_key', 'application_id, cents');
select journal.seal_existing();
