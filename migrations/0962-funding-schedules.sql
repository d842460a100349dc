-- What makes a tranche payable. Null: the beneficiary claims it with a report, and the first of several needs no receipts.
alter table funding.tranche add column basis text check (basis in ('signature', 'report', 'final'));

-- As before, with two more grounds for a validation: an accepted final report, and the signature for an advance.
create or replace function funding.check_entry(e funding.entry) returns void language plpgsql as $$
declare other funding.entry;
begin
  if e.reverses is not null then
    select * into other from funding.entry where id = e.reverses;
    if other.reverses is not null then raise exception 'REVERSAL_OF_REVERSAL'; end if;
    if (e.kind, e.envelope_id, e.counterpart_id, e.award_id, e.tranche_id, e.cents, e.resolves) is distinct from
      (other.kind, other.envelope_id, other.counterpart_id, other.award_id, other.tranche_id, other.cents, other.resolves)
      then raise exception 'NOT_ITS_MIRROR'; end if;
    if e.on_day < other.on_day then raise exception 'BEFORE_ITS_CAUSE'; end if;
  elsif e.resolves is not null then
    select * into other from funding.entry where id = e.resolves;
    if (other.kind, other.tranche_id, other.cents) is distinct from ('order', e.tranche_id, e.cents) then raise exception 'NOT_ITS_MIRROR'; end if;
    if e.on_day < other.on_day then raise exception 'BEFORE_ITS_CAUSE'; end if;
    if e.cents < any (select sum(signed_cents) over (order by on_day) from funding.entry where resolves = e.resolves)
      then raise exception 'ORDER_SETTLED'; end if;
    if e.kind = 'payment' and not exists (select from funding.approval where order_id = e.resolves) then raise exception 'FOUR_EYES'; end if;
  elsif not exists (
    select from funding.report join funding.report_review on report_id = id
    where (tranche_id = e.tranche_id or kind = 'final') and application_id = e.award_id and outcome = 'accepted'
  ) then
    if not exists (select from funding.agreement where application_id = e.award_id) or not exists (
      select from funding.terms join funding.tranche using (proposal_id)
      where application_id = e.award_id and basis = 'signature' and rank = (select rank from funding.tranche where id = e.tranche_id)
    ) then raise exception 'CONDITION_NOT_MET'; end if;
  end if;
end $$;

select journal.seal_table('funding.tranche#2', 'append-only', 'id', 'basis');
select journal.seal_existing();
