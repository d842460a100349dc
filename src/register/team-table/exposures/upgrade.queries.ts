// What earlier releases published against the will of the side that hid it, and that is still public.
import { sql } from 'kysely';
import { upgradedFrom } from '#kit/context/releases.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { keptConfidential } from '#register/actors/figures/data/figures.queries.ts';
import { figureStands } from '#register/actors/publishing/queries.ts';
import { type Exposure, exposureColumns } from './queries.ts';

/** A migration marked these, from the history of releases up to 0.5. */
const marked = sql`select ${exposureColumns}
  from register.hidden_item as h join register.actor as a on a.id = register.survivor(h.actor_id)
  where h.exposed_by is not null and h.hidden_at is null
    and (h.kind <> 'text' or to_jsonb(a) -> h.subject = h.texts -> 'value')`;

/**
 * Up to release 0.8, a list's next version or an undo entered a hidden figure again as public. These are the public values that
 * followed such an entry, for a measure and a year that nobody has chosen to publish since.
 */
const returned = sql`
  with profile as (
    select actor_id as id from register.company_fact where confidential and entered_at < ${upgradedFrom('dca61ab00')}
    union select actor_id from register.figure_visibility where confidential and at < ${upgradedFrom('dca61ab00')}
  ), value as (
    select f.id, f.actor_id, f.type || ' ' || left(f.date, 4) as subject, coalesce(f.cents, f.number) as amount, f.source_id,
      f.import_id, f.entered_at, case when f.confidential then f.entered_at end as hidden_at, f.replaces is null as hidden_at_entry,
      case when was.confidential and not f.confidential and coalesce(f.import_id, was.import_id) is not distinct from was.import_id
        then f.entered_at end as published_at,
      not f.confidential as entered_public, not f.confidential and not f.separate
        and not exists (select from register.company_fact_withdrawal where fact_id = f.id) as is_shown
    from profile join register.company_fact as f on f.actor_id = profile.id left join register.company_fact as was on was.id = f.replaces
    where coalesce(f.cents, f.number) is not null
    union all
    select f.id, f.actor_id, case i.topic when 'staff' then 'headcount' when 'headcount' then i.topic when 'turnover' then i.topic
        else i.id::text end || ' ' || left(f.period, 4),
      coalesce(f.amount_cents, f.number), f.source_id, f.import_id, f.entered_at, v.hidden_at, v.hidden_at = f.entered_at, v.published_at,
      v.first_hidden_at is distinct from f.entered_at, ${figureStands} and not ${keptConfidential}
    from profile join register.actor_figure as f on f.actor_id = profile.id join register.indicator as i on i.id = f.indicator_id, lateral (
      select max(at) filter (where confidential) as hidden_at, min(at) filter (where confidential) as first_hidden_at,
        max(at) filter (where not confidential) as published_at
      from register.figure_visibility where figure_id = f.id) as v
  ), history as (
    select *, count(*) over (partition by actor_id, subject, amount, source_id order by entered_at) > 1 as is_repeat,
      max(published_at) over (partition by actor_id, subject) as last_published_at
    from value
  ), leak as (
    select distinct on (1, 2) again.actor_id, again.subject, again.entered_at,
      case when exists (select from register.figure_choice where value_id = hidden.id and side = 'company') then 'company' else 'team' end as side
    from history as again join history as hidden using (actor_id, subject)
    where again.entered_public and (again.import_id is not null or again.is_repeat) and again.entered_at < ${upgradedFrom('dca61ab00')}
      and hidden.hidden_at < again.entered_at and hidden.hidden_at > coalesce(hidden.last_published_at, '-infinity')
      and not (hidden.hidden_at_entry and exists (select from register.import where id = hidden.import_id and state = 'undone'))
    order by 1, 2, 3, 4 desc
  )
  select value.id, a.id, a.territory_id, a.name, 'figure', leak.side, 'import', null
  from leak join value using (actor_id, subject) join register.actor as a on a.id = register.survivor(value.actor_id)
  where value.is_shown and value.entered_at >= leak.entered_at`;

export async function readOpenLeaks(db: ReadDb): Promise<Exposure[]> {
  const { rows } =
    await sql<Exposure>`select distinct on (id) * from (${marked} union all (${returned})) as one
    order by id, cause = 'import'`.execute(db);
  return rows;
}
