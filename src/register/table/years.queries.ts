import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { indicatorType } from '../figure-data/figures.queries.ts';
import type { YearlyType } from '../figure-data/figures.rules.ts';
import type { EnteredFigures, YearCount } from './years.rules.ts';

interface Row extends YearCount {
  readonly type: YearlyType;
  readonly firstEnteredAt: Date;
  readonly lastEnteredAt: Date;
}

/** The years of the territory's headcounts and turnovers, confidential ones included. */
export const enteredFigures: (ctx: Reader) => Promise<EnteredFigures> = keptDuringEdits(async (ctx) => {
  const { rows } = await sql<Row>`
    select type, year::int, count(distinct actor_id)::int as count,
      min(entered_at) as "firstEnteredAt", max(entered_at) as "lastEnteredAt" from (
      select f.type, left(f.date, 4) as year, f.actor_id, f.entered_at
      from register.standing_company_fact as f join register.actor as a on a.id = f.actor_id
      where f.type in ('headcount', 'turnover') and ${owned(ctx, 'a')}
      union all
      select ${indicatorType('a.territory_id')}, left(f.period, 4), f.actor_id, f.entered_at
      from register.actor_figure as f join register.actor as a on a.id = f.actor_id
      join register.indicator as i on i.id = f.indicator_id
      where f.unknown_reason is null and ${owned(ctx, 'a')}
        and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
    ) as figure where type is not null group by type, year`.execute(ctx.db);
  const enteredIn = rows
    .flatMap((row) => [row.firstEnteredAt, row.lastEnteredAt])
    .map((at) => Number(civilDay(at).slice(0, 4)));
  return {
    headcount: rows.filter((row) => row.type === 'headcount'),
    turnover: rows.filter((row) => row.type === 'turnover'),
    enteredIn: rows.length === 0 ? null : { first: Math.min(...enteredIn), last: Math.max(...enteredIn) },
  };
});
