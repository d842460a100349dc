import { sql } from 'kysely';
import { among } from '#kit/db/parameters.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { confidentialYears } from '../fields/confidential-answers.queries.ts';
import { readFigureChoices } from '../figure-data/choices.queries.ts';
import { hidesGroup } from '../figure-data/choices.rules.ts';
import { indicatorType, keptConfidential, kindOf } from '../figure-data/figures.queries.ts';
import { yearKey } from '../model/figure.rules.ts';
import { groupOf, type StoredFigure, type YearVisibility } from './visibility.rules.ts';

const companyMandates = sql`select id from people.mandate where role = 'company_manager'`;

/** The standing facts of these actors and all their figures, in the order in which they were entered. */
export async function storedFigures(ctx: Reader, actorIds: readonly string[]): Promise<StoredFigure[]> {
  const actors = sql`(${among('a.id', actorIds)} or ${among('a.survivor_id', actorIds)}) and ${owned(ctx, 'a')}`;
  const { rows } = await sql<StoredFigure & { kind: string | null }>`
    select f.id, coalesce(a.survivor_id, a.id) as "actorId", f.type, ${kindOf('f')} as kind, null as measure, left(f.date, 4) as year,
      f.confidential, true as stands, f.entered_at as "enteredAt", f.rank::int,
      (f.actor_id, f.type, f.date) in (select r.actor_id, r.proposed ->> 'type', r.proposed ->> 'date'
        from register.company_fact_request as r join register.company_fact_answer as answer on answer.request_id = r.id
        where answer.answer = 'accepted' and r.proposed @> '{"confidential": true}')
        or (f.confidential and coalesce(f.mandate_id in (${companyMandates}), false)) as declared
    from register.actor as a join register.standing_company_fact as f on f.actor_id = a.id where ${actors}
    union all
    select f.id, coalesce(a.survivor_id, a.id), ${indicatorType('a.territory_id')}, null, f.measure, left(f.period, 4),
      ${keptConfidential}, exists (select from register.standing_figure as s where s.id = f.id), f.entered_at, f.rank::int,
      coalesce((select v.confidential and v.mandate_id in (${companyMandates}) from register.figure_visibility as v
        where v.figure_id = f.id order by v.rank desc limit 1), false)
    from register.actor as a join register.actor_figure as f on f.actor_id = a.id
    join register.indicator as i on i.id = f.indicator_id where ${actors}
    order by rank`.execute(ctx.db);
  const answered = await confidentialYears(ctx);
  const choices = await readFigureChoices(ctx.db, actorIds);
  return rows.map(({ kind, ...row }) => {
    const subject = kind === 'year_total' ? 'raised' : (row.type ?? '');
    const isChosen = hidesGroup(choices.get(row.actorId), groupOf(row));
    return {
      ...row,
      declared: row.declared || isChosen || answered.has(yearKey(row.actorId, subject, row.year)),
    };
  });
}

/** For each year's headcounts, turnovers and rounds, whether the territory holds public ones, confidential ones or both. */
export const yearVisibilities: (ctx: Reader) => Promise<readonly YearVisibility[]> = keptDuringEdits(
  async (ctx: Reader) => {
    const { rows } = await sql<YearVisibility>`select * from (
      select f.type, left(f.date, 4) as year, f.confidential
      from register.actor as a join register.standing_company_fact as f on f.actor_id = a.id where ${owned(ctx, 'a')}
      union
      select ${indicatorType('a.territory_id')}, left(f.period, 4), ${keptConfidential}
      from register.actor as a join register.actor_figure as f on f.actor_id = a.id
      join register.indicator as i on i.id = f.indicator_id
      where ${owned(ctx, 'a')} and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
        and not exists (select from register.actor_figure as c where c.replaces = f.id
          and not exists (select from register.figure_withdrawal as w where w.figure_id = c.id))
      ) as one where type in ('headcount', 'turnover', 'round')`.execute(ctx.db);
    return rows;
  },
);
