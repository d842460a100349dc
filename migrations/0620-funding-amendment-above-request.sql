-- An amendment may give more than was requested. The first terms still may not.
alter table funding.proposal drop constraint proposal_check;

create function funding.check_above_request() returns trigger language plpgsql as $$
begin
  if not exists (select from funding.amendment where proposal_id = new.id) then
    raise exception 'OVER_ASKED' using errcode = 'check_violation', constraint = 'proposal_check';
  end if;
  return null;
end $$;
create constraint trigger proposal_within_request after insert on funding.proposal deferrable initially deferred
  for each row when (new.cents > new.asked_cents) execute function funding.check_above_request();
