-- The questionnaire that a call's manager is preparing. Publishing it moves it into the rules of a new version.
create table funding.questionnaire_copy (
  call_id  uuid primary key references funding.call (id),
  content  jsonb not null,
  at       timestamptz not null
);

-- A correction may now change the amount requested, the track, the instrument and the SIRET.
create index application_version_unit on funding.application_version ((content ->> 'legalUnit'));

create function funding.check_correction() returns trigger language plpgsql as $$
declare v_rules jsonb; v_asked bigint := new.content ->> 'askedCents';
begin
  select coalesce(later.rules, call.rules) into v_rules
  from funding.application join funding.call on call.id = application.call_id
  left join funding.call_version as later on later.call_id = call.id and later.version = application.call_version
  where application.id = new.application_id;
  if v_asked > (v_rules -> 'tracks' -> (new.content ->> 'track')::integer ->> 'maxCents')::bigint
    or v_asked::numeric * 10000 > (new.content ->> 'costCents')::numeric * (v_rules ->> 'costShareMax')::numeric
  then raise exception 'OVER_THE_CALL'; end if;
  return new;
end $$;
create trigger correction_within_call before insert on funding.application_version
  for each row execute function funding.check_correction();

-- Terms quote the amount requested as the last correction states it, which a foreign key cannot check.
alter table funding.proposal
  drop constraint proposal_application_id_asked_cents_fkey,
  add foreign key (application_id) references funding.application (id);

create function funding.check_proposal() returns trigger language plpgsql as $$
begin
  if new.asked_cents <> coalesce(
    (select (content ->> 'askedCents')::bigint from funding.application_version
      where application_id = new.application_id order by version desc limit 1),
    (select asked_cents from funding.application where id = new.application_id))
  then raise exception 'NOT_THE_AMOUNT_ASKED' using errcode = 'foreign_key_violation',
    constraint = 'proposal_application_id_asked_cents_fkey'; end if;
  return new;
end $$;
create trigger proposal_quotes_request before insert on funding.proposal
  for each row execute function funding.check_proposal();

-- Such a correction ends the terms proposed before it: `lapsedTerms` is their last version.
create function funding.check_terms_stand() returns trigger language plpgsql as $$
begin
  if exists (
    select from funding.application_version where application_id = new.application_id
      and (content ->> 'lapsedTerms')::integer >= (select version from funding.proposal where id = new.proposal_id)
  ) then raise exception 'TERMS_LAPSED'; end if;
  return new;
end $$;
create trigger terms_still_stand before insert on funding.decision
  for each row when (new.proposal_id is not null) execute function funding.check_terms_stand();

select journal.seal_table('funding.questionnaire_copy', 'mutable', 'call_id', 'content, at');
select journal.seal_existing();
