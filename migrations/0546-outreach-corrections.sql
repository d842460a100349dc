-- A company of a delegation that is in no register. An odd turn joins, an even one leaves.
create table outreach.company_turn (
  mission  text not null references outreach.mission (slug),
  siren    text not null check (siren ~ '^\d{9}$'),
  turn     integer not null check (turn > 0),
  name     text not null check (name <> ''),
  constraint company_turn_once primary key (mission, siren, turn)
);
create trigger only_added before update or delete or truncate on outreach.company_turn
  for each statement execute function journal.refuse_change();

-- A call funds one competition, counting corrections and leaving out withdrawn competitions.
alter table outreach.competition drop constraint competition_call;
create function outreach.check_competition_call() returns trigger language plpgsql as $$
begin
  perform pg_advisory_xact_lock(hashtextextended('outreach/competition_call', 0));
  if exists (
    select from (
      select case when content ? 'call_id' then content ->> 'call_id' else call_id::text end as funded_by
      from outreach.competition
      left join evidence.latest_correction on kind = 'outreach/competition' and record_id = slug
      where action is distinct from 'withdrawn') as standing
    where funded_by is not null group by funded_by having count(*) > 1
  ) then
    raise unique_violation using constraint = 'competition_call', message = 'a call funds two competitions';
  end if;
  return null;
end $$;
create trigger competition_call after insert on outreach.competition
  for each row execute function outreach.check_competition_call();
create trigger competition_call after insert on evidence.correction
  for each row when (new.kind = 'outreach/competition') execute function outreach.check_competition_call();

-- The funnel leaves out withdrawn counts, and is checked again when one is withdrawn or restored.
create or replace function outreach.check_funnel() returns trigger language plpgsql as $$
declare checked text;
begin
  if tg_table_name = 'correction' then
    select competition into checked from outreach.stage_count where id::text = new.record_id;
  else
    checked := new.competition;
  end if;
  perform pg_advisory_xact_lock(hashtextextended('outreach/' || checked, 0));
  if exists (
    with span as (
      select stage, unit, min(value) as low, max(value) as high from outreach.stage_count as one
      where competition = checked and not exists (select from outreach.stage_count where replaces = one.id)
        and not exists (select from evidence.latest_correction
          where kind = 'outreach/stage_count' and record_id = one.id::text and action = 'withdrawn')
      group by stage, unit)
    select from span as earlier join span as later on later.unit = earlier.unit and later.stage > earlier.stage
    where later.high > earlier.high or later.low > earlier.low
  ) then
    raise check_violation using constraint = 'funnel_narrows', message = 'a stage is larger than one before it';
  end if;
  return null;
end $$;
create trigger funnel_narrows after insert on evidence.correction
  for each row when (new.kind = 'outreach/stage_count') execute function outreach.check_funnel();

select journal.seal_table('outreach.company_turn', 'append-only', 'mission, turn', 'siren, name');
select journal.seal_existing();
