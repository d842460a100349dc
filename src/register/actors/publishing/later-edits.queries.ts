// What was edited while an answer waited in the inbox. An accepted answer counts from when it was sent, and an undone edit does not count.
import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { Side } from './rules.ts';

/** An SQL value to store with an answer. It orders the edits that have the same time as the answer. */
export const lastRanks: RawBuilder<unknown> = sql`jsonb_build_object(
  'change', (select coalesce(max(rank), 0) from register.change),
  'correction', (select coalesce(max(rank), 0) from register.correction))`;

export interface LaterEdit {
  /** The id of what waits. */
  readonly id: string;
  /** A column of the table, or `logo`. */
  readonly key: string;
  readonly at: Date;
  readonly side: Side;
}

/** `waiting` is a query with the columns `id`, `actor_id`, `at`, `last_ranks` and `campaign_id`. The oldest edit comes first. */
export async function readLaterEdits(db: ReadDb, waiting: RawBuilder<unknown>): Promise<LaterEdit[]> {
  const { rows } = await sql<LaterEdit>`with waiting as materialized (
      select w.id, w.at, w.last_ranks, w.campaign_id, a.id as profile_id from (${waiting}) as w,
        lateral (select register.survivor(w.actor_id) as id offset 0) as kept,
        lateral (select kept.id union all select id from register.actor where survivor_id = kept.id) as a
    ), decisions as materialized (
      select id, campaign_id, (undo #>> '{written,changeId}')::uuid as change_id from register.survey_decision
    )
    select w.id, cell ->> 'key' as key, coalesce(sent.at, c.at) as at,
      case when d.id is not null or m.role like 'company%' then 'company' else 'team' end as side
    from waiting as w join register.actor_change as own on own.actor_id = w.profile_id
    join register.change as c on c.id = own.change_id join people.mandate as m on m.id = c.mandate_id
    left join decisions as d on d.change_id = c.id
    cross join lateral (select max(r.at) as at from register.survey_invitation as i
      join register.survey_answer as r on r.invitation_id = i.id
      where i.campaign_id = d.campaign_id and i.actor_id = w.profile_id and r.at <= c.at) as sent
    cross join jsonb_array_elements(own.cells) as cell
    where (c.undone_at is null or c.skipped @> jsonb_build_array(jsonb_build_object('actorId', own.actor_id, 'key', cell -> 'key')))
      and (d.campaign_id = w.campaign_id) is not true
      and (coalesce(sent.at, c.at), c.rank) > (w.at, (w.last_ranks ->> 'change')::bigint)
    union all
    select w.id, n.field, k.at, 'company' from waiting as w join register.correction as k on k.actor_id = w.profile_id
    join register.correction_answer as n on n.correction_id = k.id and n.answer = 'accepted'
    where (k.at, k.rank) > (w.at, (w.last_ranks ->> 'correction')::bigint)
      and not exists (select from register.correction_undone where correction_id = k.id)
    union all
    -- A mailed link leaves no line in the history, which also expires.
    select w.id, 'need_' || n.kind, n.at, 'company' from waiting as w join register.need as n on n.actor_id = w.profile_id
    left join people.mandate as m on m.id = n.mandate_id
    where n.at > w.at and (m.id is null or m.role like 'company%')
    union all
    -- The form of a fact and the API leave none either. A copy of an earlier value is no edit.
    select w.id, case f.type when 'round' then 'raised' else f.type end || '_' || f.date, f.entered_at, 'team'
    from waiting as w join register.company_fact as f on f.actor_id = w.profile_id
    join register.source as s on s.id = f.source_id
    where f.entered_at > w.at and f.import_id is null and (f.type in ('headcount', 'turnover') or f.kind = 'year_total')
      and not s.is_survey
      and not exists (select from register.company_fact_request as r join register.company_fact_answer as n on n.request_id = r.id
        where r.actor_id = f.actor_id and r.at < w.at and n.at = f.entered_at and n.answer = 'accepted')
      and (select bool_and(c.rank >= f.rank) and bool_or(gone.fact_id is null) from register.company_fact as c
        left join register.company_fact_withdrawal as gone on gone.fact_id = c.id
        where c.actor_id = f.actor_id and (c.type, c.date, c.cents, c.number) is not distinct from (f.type, f.date, f.cents, f.number))
    union all
    select w.id, 'logo', shown.at, 'team' from waiting as w,
      lateral (select at, sha256 from register.logo where actor_id = w.profile_id order by rank desc limit 1) as shown
    where shown.at > w.at and shown.sha256 is distinct from (
      select sha256 from register.logo where actor_id = w.profile_id and at <= w.at order by rank desc limit 1)
    order by at`.execute(db);
  return rows;
}
