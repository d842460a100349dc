-- What an indicator measures. Its name only gives a proposal, which the team can correct.
alter table register.indicator add column topic text not null default 'other';
alter table register.indicator add constraint indicator_topic check (
  topic = 'other' or measure = 'number' and topic in ('headcount', 'staff') or measure = 'money' and topic in ('turnover', 'funding'));

drop trigger indicator_only_added on register.indicator;
create trigger indicator_only_added before delete or truncate or update of id, rank, code, name_fr, name_en, definition_fr,
    definition_en, counted_fr, counted_en, unit_fr, unit_en, measure, currency, kind, beside, source_id, entered_at, mandate_id,
    territory_id, copy_of
  on register.indicator for each statement execute function journal.refuse_change();

update register.indicator set topic = case
  when code in ('effectif', 'effectifs') then 'headcount'
  when code = 'emplois-salaries' and territory_id not in (
    select territory_id from register.indicator where code in ('effectif', 'effectifs') and measure = 'number'
      and id not in (select indicator_id from register.indicator_withdrawal)) then 'headcount'
  else 'staff' end
  where measure = 'number' and code ~ 'effectif|emploi|salari|(^|-)(employe|headcount|staff|collaborat(eur|rice)|workforce|(etp|fte|personnels?|jobs)($|-))';
update register.indicator set topic = 'turnover' where measure = 'money' and code in ('chiffre-d-affaires', 'chiffre-affaires', 'ca');
update register.indicator set topic = 'funding' where measure = 'money' and code = 'fonds-leves-depuis-la-creation';

-- What the team or a company keeps confidential of that company's figures, later ones included. It takes the place of
-- people.organisation.figure_choices and of the figures in register.hidden_item, which stay only because they are sealed.
create table register.figure_choice (
  id            uuid primary key default gen_random_uuid(),
  actor_id      uuid not null references register.actor (id),
  side          text not null check (side in ('team', 'company')),
  -- A group such as 'accounts', a measure and a year such as 'turnover 2025', or the id of one fact or figure.
  subject       text not null,
  value_id      uuid generated always as (case when subject ~ '^[0-9a-f-]{36}$' then subject::uuid end) stored,
  -- False for a group that the company chose to publish.
  confidential  boolean not null default true,
  -- Set while the choice only comes from an import's setting. Undoing that import ends it.
  import_id     uuid,
  constraint figure_choice_once unique (actor_id, side, subject)
);
create index figure_choice_value on register.figure_choice (value_id) where value_id is not null;

-- The company's groups. « Public » counts only where it was not merely preselected.
insert into register.figure_choice (actor_id, side, subject, confidential)
  select a.id, 'company', choice.key, choice.value = 'confidential'
  from people.organisation as o join register.actor as a on a.id = o.id, jsonb_each_text(o.figure_choices) as choice
  where choice.value = 'confidential' or choice.key = any(o.published_groups);

-- The values that it hid, and their subjects.
insert into register.figure_choice (actor_id, side, subject)
  select actor_id, 'company', id::text from register.hidden_item where kind = 'figure' and exposed_by is null and side = 'company'
  union
  select h.actor_id, 'company', case when i.topic = 'staff' then 'headcount ' || right(h.subject, 4) else h.subject end
  from register.hidden_item as h left join register.indicator as i on i.id::text = split_part(h.subject, ' ', 1)
  where h.kind = 'figure' and h.exposed_by is null and h.subject is not null;

-- Every fact and figure of the companies that have something hidden.
create temporary table stored_value as
  with profile as (
    select id, coalesce(survivor_id, id) as owner from register.actor where coalesce(survivor_id, id) in (
      select coalesce(survivor_id, id) from register.actor where id in (
        select actor_id from register.company_fact where confidential
        union select actor_id from register.figure_visibility where confidential
        union select actor_id from register.figure_choice))
  ), value as (
    select f.id, f.actor_id, p.owner, left(f.date, 4) as year, null as topic,
      case when f.kind = 'year_total' or f.id in (select fact_id from register.earlier_year_total) then 'raised ' || left(f.date, 4)
        else concat_ws(' ', f.type, left(f.date, 4), case when f.type in ('round', 'grant', 'debt', 'exit') then f.cents::text else f.country end)
        end as subject,
      case when f.type = 'headcount' then 'people ' || f.number
        when f.type in ('turnover', 'net_turnover') or f.kind = 'year_total' then 'cents ' || coalesce(f.euro_cents, f.cents) end as amount,
      f.confidential, not exists (select from register.company_fact_withdrawal where fact_id = f.id) as stands, f.import_id, f.entered_at, f.rank
    from profile as p join register.company_fact as f on f.actor_id = p.id
    union all
    select f.id, f.actor_id, p.owner, left(f.period, 4), i.topic,
      case when i.topic in ('headcount', 'staff') then 'headcount' when i.topic = 'turnover' then i.topic else i.id::text end
        || ' ' || left(f.period, 4),
      coalesce('cents ' || f.amount_cents, case when i.topic <> 'other' then 'people ' || round(f.number) end),
      coalesce((select confidential from register.figure_visibility where figure_id = f.id order by rank desc limit 1), false),
      not exists (select from register.figure_withdrawal where figure_id = f.id)
        and not exists (select from register.actor_figure as c where c.replaces = f.id
          and not exists (select from register.figure_withdrawal where figure_id = c.id)),
      f.import_id, f.entered_at, f.rank
    from profile as p join register.actor_figure as f on f.actor_id = p.id join register.indicator as i on i.id = f.indicator_id
  )
  select value.*, case when not confidential then null when own.subject is null then 'team' else 'company' end as side
  from value left join (
    select distinct register.survivor(actor_id) as owner, subject from register.figure_choice
  ) as own on (own.owner, own.subject) = (value.owner, value.id::text);
analyze stored_value;

-- Earlier releases hid some figures only when reading: those that repeat a confidential fact, and the staff of a company that hides it.
insert into register.figure_choice (actor_id, side, subject)
  select actor_id, max(side), id::text from (
    select f.id, f.actor_id, hidden.side from stored_value as f
    join stored_value as hidden on (hidden.owner, hidden.year, hidden.amount) = (f.owner, f.year, f.amount)
    where f.topic is not null and not f.confidential and hidden.topic is null and hidden.confidential
    union all
    select f.id, f.actor_id, 'company' from stored_value as f
    join (select register.survivor(actor_id) as owner, subject from register.figure_choice where confidential) as c
      on c.owner = f.owner and c.subject in ('headcount', f.subject)
    where f.topic = 'staff' and not f.confidential
  ) as one group by id, actor_id
  on conflict do nothing;

-- The team's subjects: it hides a value that stands, or the last one of a subject that has none left.
insert into register.figure_choice (actor_id, side, subject)
  select distinct actor_id, 'team', subject from (
    select actor_id, subject, side, stands, import_id, bool_or(stands) over (partition by owner, subject) as has_value,
      row_number() over (partition by owner, subject order by entered_at desc, rank desc) = 1 as is_last
    from stored_value
  ) as one
  where side = 'team' and (stands or is_last and not has_value
    and not exists (select from register.import where id = one.import_id and state = 'undone'));

drop table stored_value;

select journal.seal_table('register.indicator#2', 'mutable', 'id', 'topic');
select journal.seal_table('register.figure_choice', 'mutable', 'id', 'actor_id, side, subject, value_id, confidential, import_id');
select journal.seal_existing();
