-- An amendment is a further version of an award's terms, so the call's ceilings and the committee's vote apply to it as to the first.
create table funding.amendment (
  proposal_id       uuid primary key,
  application_id    uuid not null references funding.decision (application_id),
  reasons           text not null check (reasons <> ''),
  -- The holder once it is approved.
  organisation_id   uuid not null references people.organisation (id),
  beneficiary       text not null,
  siret             text check (siret ~ '^[0-9]{14}$'),
  de_minimis_cents  bigint check (de_minimis_cents >= 0),
  on_day            date not null,
  at                timestamptz not null,
  country           text,
  registration      text,
  check (num_nonnulls(country, registration) = case when siret is null then 2 else 0 end),
  unique (proposal_id, application_id),
  foreign key (proposal_id, application_id) references funding.proposal (id, application_id)
);
create index amendment_application on funding.amendment (application_id);
create index amendment_legal_unit on funding.amendment
  (coalesce(left(siret, 9), country || '-' || upper(regexp_replace(registration, '[^A-Za-z0-9]', '', 'g') collate "C")));

create table funding.amendment_decision (
  proposal_id        uuid primary key,
  application_id     uuid not null,
  -- Null: the draft was abandoned.
  number             integer check (number > 0),
  act                text check ((act is null) = (number is null)),
  vote               jsonb,
  -- The former holder's account, which is no longer paid.
  closed_account_id  uuid references funding.bank_account (id),
  on_day             date not null,
  at                 timestamptz not null,
  constraint amendment_numbered_once unique (application_id, number),
  foreign key (proposal_id, application_id) references funding.amendment (proposal_id, application_id)
);

-- The terms that were in force at some time: number 0 is the award itself.
create view funding.terms as
  select application_id, 0 as number, proposal_id, '-infinity'::date as since from funding.decision where outcome = 'awarded'
  union all
  select application_id, number, proposal_id, on_day from funding.amendment_decision where number is not null;

-- Null while no amendment is approved.
create function funding.amended_organisation(award uuid) returns uuid language plpgsql stable as $$
begin
  return (
    select organisation_id from funding.amendment_decision as decided join funding.amendment using (proposal_id)
    where decided.application_id = award and number is not null order by number desc limit 1);
end $$;

-- A tranche keeps its rank through amendments, and entries name the first row of that rank. Any other row has a ceiling of -1.
create function funding.ceiling_on(award uuid, named uuid, day date) returns bigint language plpgsql stable as $$
declare place integer := (select rank from funding.tranche where id = named);
begin
  if named is distinct from (
    select id from funding.terms join funding.tranche using (proposal_id) where application_id = award and rank = place order by number limit 1
  ) then return -1; end if;
  return coalesce((
    select cents from funding.tranche where rank = place
      and proposal_id = (select proposal_id from funding.terms where application_id = award and since <= day order by number desc limit 1)), 0);
end $$;

-- `moved_on`: the first day of the commitments being posted, if any. What an amendment found committed cannot change afterwards.
create function funding.amended_ceiling(award uuid, named uuid, moved_on date) returns bigint language plpgsql stable as $$
begin
  if moved_on < (select max(since) from funding.terms where application_id = award) then raise exception 'AMENDED_SINCE'; end if;
  return funding.ceiling_on(award, named, 'infinity');
end $$;

create function funding.check_amendment() returns trigger language plpgsql as $$
begin
  if new.number is null then return new; end if;
  perform from funding.envelope where id = (select envelope_id from funding.decision where application_id = new.application_id) for no key update;
  if new.number - 1 is distinct from (select max(number) from funding.terms where application_id = new.application_id)
    or exists (select from funding.terms where application_id = new.application_id and (since > new.on_day or proposal_id = new.proposal_id))
    or exists (select from funding.entry where award_id = new.application_id and on_day > new.on_day and kind in ('commitment', 'decommitment'))
    then raise exception 'AMENDMENT_OUT_OF_ORDER'; end if;
  if new.vote is null and exists (
    select from funding.application join funding.call on call.id = call_id
    where application.id = new.application_id and rules -> 'demands' ? 'committee'
  ) then raise exception 'NO_VOTE'; end if;
  return new;
end $$;
create trigger amendment_in_order before insert on funding.amendment_decision for each row execute function funding.check_amendment();

-- An amendment comes with its entries: at the commit, each tranche has exactly its new amount committed.
create function funding.check_amendment_booked() returns trigger language plpgsql as $$
begin
  if exists (
    select from funding.terms join funding.tranche using (proposal_id), funding.ceiling_on(application_id, id, 'infinity') as allowed
    where application_id = new.application_id and allowed >= 0
      and allowed <> (select coalesce(sum(cents), 0) from funding.balance where holder_id = id)
  ) or (select cents from funding.proposal where id = new.proposal_id)
    is distinct from (select sum(cents) from funding.tranche where proposal_id = new.proposal_id)
    then raise exception 'AMENDMENT_NOT_BOOKED'; end if;
  return null;
end $$;
create constraint trigger amendment_booked after insert on funding.amendment_decision deferrable initially deferred
  for each row when (new.number is not null) execute function funding.check_amendment_booked();

-- As before, with the ceilings of amended tranches. It runs the same statements.
create or replace function funding.book() returns trigger language plpgsql
set enable_seqscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare touched record;
begin
  -- An older snapshot would not see a closing committed while it waited.
  if current_setting('transaction_isolation') <> 'read committed' then raise exception 'READ_COMMITTED_ONLY'; end if;
  -- One order for everybody: two transfers in opposite directions wait for each other instead of dying together.
  perform from funding.envelope where id = any (array(select unnest(array[envelope_id, counterpart_id]) from added))
  order by id for no key update;
  if exists (select from added where on_day <= (select max(through) from funding.closing where envelope_id in (added.envelope_id, counterpart_id)))
    then raise exception 'PERIOD_CLOSED'; end if;
  if exists (
    select from added where counterpart_id is not null
      and (select count(distinct standing) from funding.envelope where id in (envelope_id, counterpart_id)) > 1
  ) then raise exception 'OTHER_BOOKS'; end if;
  perform funding.check_entry(row(added.*)::funding.entry) from added where kind = 'validation' or resolves is not null or reverses is not null;

  insert into funding.balance
  select holder_id, account, cents + coalesce((select cents from funding.balance where holder_id = moved.holder_id and account = moved.account), 0)
  from (
    select holder_id, account, sum(sign * signed_cents) as cents
    from added join funding.leg using (kind), unnest(case
      when scope = 'award' then array[envelope_id, award_id, tranche_id]
      when side = 'own' then array[envelope_id] else array[counterpart_id] end) as holder_id
    where holder_id is not null group by 1, 2
  ) as moved
  on conflict (holder_id, account) do update set cents = excluded.cents;

  insert into funding.turnover
  select case side when 'own' then envelope_id else counterpart_id end, grain, date_trunc(grain, on_day::timestamp)::date, account, sum(sign * signed_cents)
  from added join funding.leg using (kind), unnest(array['month', 'day']) as grain group by 1, 2, 3, 4
  on conflict (envelope_id, grain, starts_on, account) do update set cents = turnover.cents + excluded.cents;

  -- A tranche of other terms than those decided, or of another award, has a ceiling of nothing.
  if exists (
    select from (
      select award_id, tranche_id, min(on_day) filter (where kind in ('commitment', 'decommitment')) as since
      from added where tranche_id is not null group by 1, 2
    ) as one
    where (select sum(cents) from funding.balance where holder_id = tranche_id) > coalesce(
      (select funding.amended_ceiling(award_id, tranche_id, since) from funding.amendment_decision where application_id = award_id and number = 1),
      (select cents from funding.tranche join funding.decision using (proposal_id) where id = tranche_id and application_id = award_id), -1)
  ) then raise exception 'OVER_TRANCHE'; end if;

  -- An entry dated before others must hold on its own day, and on each day since.
  for touched in select one as id, min(on_day) as since from added, unnest(array[envelope_id, counterpart_id]) as one where one is not null group by 1 loop
    continue when not exists (select from funding.turnover where envelope_id = touched.id and grain = 'day' and starts_on > touched.since);
    if exists (
      select from (
        select sum(cents) over (partition by account order by starts_on) as held
        from funding.turnover where envelope_id = touched.id and grain = 'day' and account in ('available', 'credits')
        union all
        select sum(cents) over (partition by holder_id, account order by on_day)
        from funding.line, unnest(array[award_id, tranche_id]) as holder_id
        where award_id = any (array(select award_id from added where envelope_id = touched.id)) and scope = 'award' and holder_id is not null
        union all
        select coalesce(
            (select funding.ceiling_on(award_id, tranche_id, entry.on_day) from funding.amendment_decision where application_id = award_id and number = 1),
            (select cents from funding.tranche where id = tranche_id))
          - sum(case kind when 'commitment' then signed_cents else -signed_cents end) over (partition by tranche_id order by on_day)
        from funding.entry
        where award_id = any (array(select award_id from added where envelope_id = touched.id)) and kind in ('commitment', 'decommitment')
      ) as past where held < 0
    ) then raise exception 'OVERDRAWN_THAT_DAY'; end if;
  end loop;
  return null;
end $$;

create trigger only_added before update or delete or truncate on funding.amendment for each statement execute function journal.refuse_change();
create trigger only_added before update or delete or truncate on funding.amendment_decision for each statement execute function journal.refuse_change();

select journal.seal_table('funding.amendment', 'append-only', 'proposal_id', 'application_id, reasons, organisation_id, beneficiary, siret, country, registration, de_minimis_cents, on_day, at');
select journal.seal_table('funding.amendment_decision', 'append-only', 'proposal_id', 'application_id, number, act, vote, closed_account_id, on_day, at');
select journal.seal_existing();
