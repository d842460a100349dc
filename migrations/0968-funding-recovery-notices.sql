-- Both are null for earlier notices. `overpaid_cents` is the overpayment on the day of the notice, which then needs no other.
alter table funding.recovery
  add column calculation text,
  add column overpaid_cents bigint check (overpaid_cents >= 0);

-- A beneficiary may repay on the notice alone, up to its amount. A write-off still needs a claim.
create or replace function funding.check_recovery() returns trigger language plpgsql as $$
declare notice funding.recovery; claim funding.recovery_claim; settled bigint;
begin
  select * into notice from funding.recovery where id = new.recovery_id;
  perform from funding.envelope
  where id = (select envelope_id from funding.decision where application_id = notice.application_id and outcome = 'awarded') for no key update;
  select * into claim from funding.recovery_claim where recovery_id = notice.id order by version desc limit 1;
  if claim.on_day <= notice.reply_until and not exists (select from funding.recovery_reply where recovery_id = notice.id)
    then raise exception 'REPLY_AWAITED'; end if;
  if claim.cents > notice.cents then raise exception 'OVER_NOTICE'; end if;
  if exists (
    select from funding.recovery_entry join funding.entry on id = entry_id
    where recovery_id = notice.id
      and (award_id is distinct from notice.application_id or kind not in ('repayment', 'write_off') or reverses is not null
        or kind = 'write_off' and claim.cents is null)
  ) then raise exception 'NOT_A_RECEIPT'; end if;
  select sum(cents) into settled from funding.recovery_entry join funding.entry on id = entry_id
  where recovery_id = notice.id and not exists (select from funding.entry as other where other.reverses = entry.id);
  if settled > coalesce(claim.cents, notice.cents) or settled > 0 and exists (select from funding.recovery_abandonment where recovery_id = notice.id)
    then raise exception 'OVER_CLAIM'; end if;
  return null;
end $$;

select journal.seal_table('funding.recovery#968', 'append-only', 'id', 'calculation, overpaid_cents');
select journal.seal_existing();
