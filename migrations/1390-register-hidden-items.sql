-- Who hid a fact, a figure or a need. One that is hidden and has no row here is the team's.
create table register.hidden_item (
  -- Of the fact, the figure or the need.
  id          uuid primary key,
  actor_id    uuid not null references register.actor (id),
  kind        text not null check (kind in ('figure', 'need', 'text')),
  side        text not null check (side in ('team', 'company')),
  -- Set while the company keeps this subject confidential, such as 'turnover 2025'. For a text, its field.
  subject     text,
  -- How an earlier release may have published it, until the team has checked.
  exposed_by  text check (exposed_by in ('company', 'team', 'late_answer', 'merge')),
  -- For a text that a late answer replaced: {"before", "value"}.
  texts       jsonb
);
create index hidden_item_actor on register.hidden_item (actor_id);
create index hidden_item_exposed on register.hidden_item (actor_id) where exposed_by is not null;

-- The last change and the last correction when the answer was saved.
alter table register.survey_answer add column last_ranks jsonb;

-- The rest works out who hid what from the history of earlier releases.

create temporary table company_mandate as select id from people.mandate where role like 'company%';

create temporary table company_choice as
  select register.survivor(o.id) as owner, choice.key as figure_group, bool_or(choice.value = 'confidential') as hides
  from people.organisation as o, jsonb_each_text(o.figure_choices) as choice group by 1, 2;

create temporary table accepted_answer as
  select register.survivor(i.actor_id) as owner, c.year, r.answers, r.confidential, r.at, d.at as accepted_at,
    (d.undo #>> '{written,changeId}')::uuid as change_id
  from register.survey_answer as r join register.survey_invitation as i on i.id = r.invitation_id
  join register.campaign as c on c.id = i.campaign_id left join register.survey_decision as d on d.id = r.decision_id
  where r.state = 'accepted';

-- What companies sent in confidence.
create temporary table declared as
  select owner, given.key as name, year::text, given.value, accepted_at
  from accepted_answer, jsonb_each_text(confidential) as given where given.key in ('headcount', 'turnover', 'raised')
  union all
  select register.survivor(r.actor_id), case when r.proposed ->> 'kind' = 'year_total' then 'raised' else r.proposed ->> 'type' end,
    left(r.proposed ->> 'date', 4), coalesce(r.proposed ->> 'cents', r.proposed ->> 'number', r.proposed ->> 'country'), n.at
  from register.company_fact_request as r join register.company_fact_answer as n on n.request_id = r.id
  where n.answer = 'accepted' and r.proposed @> '{"confidential": true}';
create index on declared (owner);

-- Every state of the facts and figures that a company or a merge may have touched. `follows` is the state before.
create temporary table figure_state as
  with profile as (
    select id, coalesce(survivor_id, id) as owner, territory_id from register.actor
    where coalesce(survivor_id, id) in (
      select owner from declared union select survivor_id from register.actor
      union select coalesce(a.survivor_id, a.id) from people.organisation as o join register.actor as a on a.id = o.id)
  ), state as (
    select f.id as state_id, f.replaces as follows, f.id, f.actor_id, p.owner, left(f.date, 4) as year,
      case when f.kind = 'year_total' or f.id in (select fact_id from register.earlier_year_total) then 'raised' else f.type end as name,
      coalesce(f.cents::text, f.number::text, f.country) as value, false as is_money, f.confidential, f.mandate_id, f.note, f.source_id,
      f.entered_at as at, true as is_last, not exists (select from register.company_fact_withdrawal where fact_id = f.id) as stands
    from profile as p join register.company_fact as f on f.actor_id = p.id
    union all
    select coalesce(v.id, f.id), lag(v.id) over choices, f.id, f.actor_id, p.owner, left(f.period, 4),
      case when i.measure = 'money' and i.code in ('chiffre-d-affaires', 'chiffre-affaires', 'ca') then 'turnover'
        when i.measure = 'number' and (i.code in ('effectif', 'effectifs') or i.code = 'emplois-salaries' and p.territory_id not in (
          select territory_id from register.indicator where code in ('effectif', 'effectifs') and measure = 'number'
            and id not in (select indicator_id from register.indicator_withdrawal))) then 'headcount'
        else i.id::text end,
      coalesce(f.amount_cents::text, f.number::text), f.measure = 'money', coalesce(v.confidential, false), v.mandate_id, f.note,
      f.source_id, coalesce(v.at, f.entered_at), lead(v.id) over choices is null,
      exists (select from register.standing_figure where id = f.id)
    from profile as p join register.actor_figure as f on f.actor_id = p.id join register.indicator as i on i.id = f.indicator_id
    left join register.figure_visibility as v on v.figure_id = f.id
    window choices as (partition by f.id order by v.rank)
  )
  select state.*, coalesce(mandate_id in (table company_mandate), false) as by_company, choice.hides as group_hidden,
    concat_ws(' ', name, year, case when name in ('round', 'grant', 'debt', 'exit', 'office') then value end) as subject,
    exists (select from declared as d
      where (d.owner, d.name, d.year) = (state.owner, state.name, state.year) and d.value is not distinct from state.value)
      or coalesce(choice.hides, false) and source_id in (
        select s.id from register.source as s join register.campaign using (title)) as is_own_answer,
    (select min(d.accepted_at) from declared as d where (d.owner, d.name, d.year) = (state.owner, state.name, state.year)
      and (d.name not in ('round', 'grant', 'debt', 'exit', 'office') or d.value = state.value)) as declared_at
  from state left join company_choice as choice on choice.owner = state.owner and choice.figure_group = case
    when is_money or name in ('turnover', 'net_turnover', 'valuation') then 'accounts'
    when name = 'headcount' then 'headcount'
    when name in ('raised', 'round', 'grant', 'debt', 'exit') then 'funding' end;
create index on figure_state (follows);
analyze figure_state;

-- A figure stays with the side that first hid it, until that side publishes it.
create temporary table figure_side as
  with recursive walk (state_id, side, was_public) as (
    select state_id, case when not confidential then null when by_company or is_own_answer then 'company' else 'team' end,
      not confidential or by_company
    from figure_state as s where not exists (select from figure_state as earlier where earlier.state_id = s.follows)
    union all
    select s.state_id,
      case when s.confidential then coalesce(walk.side, case when s.by_company or s.is_own_answer then 'company' else 'team' end)
        else nullif(walk.side, case when s.by_company then 'company' else 'team' end) end,
      not s.confidential and not s.by_company or walk.was_public and s.by_company
    from walk join figure_state as s on s.follows = walk.state_id
  )
  select s.*, walk.side, walk.was_public from walk join figure_state as s using (state_id) where s.is_last;
create index on figure_side (owner, subject);
analyze figure_side;

insert into register.hidden_item (id, actor_id, kind, side, subject)
  select id, actor_id, 'figure', side, case when group_hidden is not false or stands and side = 'company' then subject end
  from figure_side where confidential and (side = 'company' or declared_at is not null);

insert into register.hidden_item (id, actor_id, kind, side, exposed_by)
  select f.id, f.actor_id, 'figure', found.side, found.exposed_by from figure_side as f, lateral (
    select 1, f.side, case f.side when 'team' then 'company' else 'team' end where f.side is not null
    union all
    -- The company's form showed no remark, and only these three types.
    select 2, 'company', 'company' where f.by_company and not f.was_public
      and (f.note is not null or f.name not in ('turnover', 'headcount', 'round', 'raised'))
    union all
    select 3, 'company', 'merge' where f.group_hidden
    union all
    select 4, other.side, 'merge' from figure_side as other
    where (other.owner, other.subject) = (f.owner, f.subject) and other.actor_id <> f.actor_id and other.stands and other.confidential
    union all
    select 5, 'company', 'team' where f.at >= f.declared_at and f.group_hidden is null and not f.by_company
    order by 1 limit 1
  ) as found (priority, side, exposed_by)
  where f.stands and not f.confidential;

-- The last thing that each company said of each need. An answer counts from when it was sent.
create temporary table need_word as
  select distinct on (owner, key) owner, key, at, need::jsonb, before::jsonb from (
    select register.survivor(own.actor_id) as owner, cell ->> 'key' as key, c.at, c.rank, cell ->> 'value' as need, cell ->> 'before' as before
    from register.change as c join register.actor_change as own on own.change_id = c.id, jsonb_array_elements(own.cells) as cell
    where c.mandate_id in (table company_mandate)
    union all
    select owner, given.key, at, 0, given.value, null from accepted_answer, jsonb_each_text(answers || confidential) as given
  ) as word where key in ('need_investors', 'need_customers', 'need_hiring', 'need_partners') order by owner, key, at desc, rank desc;
create index on accepted_answer (owner);

insert into register.hidden_item (id, actor_id, kind, side)
  select n.id, n.actor_id, 'need', 'company' from register.need as n
  left join need_word as w on w.owner = register.survivor(n.actor_id) and w.key = 'need_' || n.kind
  where not n.public and (w.need @> '{"isPublic": false}'
    or n.ends_on is not null and (n.mandate_id is null or n.mandate_id in (table company_mandate)));

insert into register.hidden_item (id, actor_id, kind, side, exposed_by)
  select n.id, n.actor_id, 'need', found.side, found.exposed_by
  from register.standing_need as shown join register.need as n on n.id = shown.id
  left join need_word as w on w.owner = shown.actor_id and w.key = 'need_' || n.kind, lateral (
    select 1, 'company', 'late_answer' from accepted_answer as r
    where r.owner = w.owner and r.answers ->> w.key is not null and w.at between r.at and r.accepted_at
      and (w.need @> '{"isPublic": true}') is not true
    union all
    select 2, coalesce(h.side, 'team'), 'merge' from register.actor as a join register.need as other on other.actor_id = a.id
    left join register.hidden_item as h on h.id = other.id
    where a.survivor_id = shown.actor_id and other.kind = n.kind and not other.public and other.ends_on is not null
    union all
    select 3, 'company', 'team' where w.need @> '{"isPublic": false}' or w.need is null and w.before ->> 'note' = n.note
    order by 1 limit 1
  ) as found (priority, side, exposed_by)
  where n.public and (found.exposed_by = 'merge' or (n.mandate_id in (table company_mandate)) is not true);

-- Texts that were edited between an answer and its acceptance.
insert into register.hidden_item (id, actor_id, kind, side, subject, exposed_by, texts)
  select distinct on (own.actor_id, cell ->> 'key') md5(own.actor_id || (cell ->> 'key'))::uuid, own.actor_id, 'text', 'company', cell ->> 'key',
    'late_answer', cell - 'actorId' - 'key'
  from accepted_answer as r
  join register.actor as a on coalesce(a.survivor_id, a.id) = r.owner
  join register.actor_change as own on own.change_id = r.change_id and own.actor_id = a.id, jsonb_array_elements(own.cells) as cell
  where cell ->> 'key' in ('name', 'website', 'summary_fr', 'summary_en') and exists (
    select from register.field_value as v where v.actor_id = own.actor_id and v.field = cell ->> 'key' and v.import_id is null
      and v.entered_at between r.at and r.accepted_at and v.content <> cell -> 'value')
  order by own.actor_id, cell ->> 'key', r.accepted_at desc;

drop table company_mandate, company_choice, accepted_answer, declared, figure_state, figure_side, need_word;

select journal.seal_table('register.hidden_item', 'mutable', 'id', 'actor_id, kind, side, subject, exposed_by, texts');
select journal.seal_existing();
