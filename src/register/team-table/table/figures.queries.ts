import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import type { CompanyFact } from '#register/actors/figures/data/fact.rules.ts';
import { indicatorType, kindOf, readFigures } from '#register/actors/figures/data/figures.queries.ts';
import type { ActorFigures, YearlyType } from '#register/actors/figures/data/figures.rules.ts';
import { raisedToDate } from '#register/actors/figures/data/figures.rules.ts';
import { totalOf, totalRaised } from '#register/actors/figures/data/summary.rules.ts';
import { sizeBands } from '#sirene/public.ts';
import {
  bracketsField,
  bracketsOf,
  headcountValue,
  isExact,
  sireneBrackets,
  sireneKey,
} from './headcount.rules.ts';
import { confidentialKey, isConfidential } from './visibility/audience.rules.ts';
import type { EnteredFigures, TableYears, YearCount } from './years.rules.ts';

function figureValues({ facts, years }: ActorFigures, columns: TableYears): Record<string, CellValue> {
  const values: Record<string, CellValue> = {};
  const set = (key: string, value: CellValue, confidential: boolean): void => {
    values[key] = value;
    values[confidentialKey(key)] = confidential && value !== null ? 'yes' : null;
  };
  for (const one of years) {
    const [figure] = one.shown;
    if (one.type === 'headcount' && figure?.content.is === 'words')
      set(`headcount_${one.year}`, headcountValue(figure.content.words), figure.confidential);
  }
  for (const { date, number, confidential } of facts.headcount)
    set(`headcount_${date}`, number?.toString() ?? null, confidential);
  for (const { date, euroCents, confidential } of facts.turnover)
    set(`turnover_${date}`, euroCents?.toString() ?? null, confidential);
  const setRaised = (key: string, rounds: readonly CompanyFact[]): void => {
    const isHidden = rounds.some((one) => one.confidential && one.euroCents !== null);
    set(key, totalOf(rounds).euroCents?.toString() ?? null, isHidden);
  };
  for (const [year, rounds] of Map.groupBy(facts.round, (one) => one.date.slice(0, 4)))
    setRaised(`raised_${year}`, rounds);
  setRaised('funds_raised', facts.round);
  const stated = facts[raisedToDate];
  const total = totalRaised(facts).euroCents?.toString() ?? null;
  if (stated && total !== values['funds_raised']) set('funds_raised', total, stated.confidential);
  const headcounts = columns.headcount.all.map((year) => `headcount_${year}`);
  if (headcounts.some((key) => isConfidential(key, { values }) && !isExact(values[key] ?? null)))
    values[confidentialKey(bracketsField.key)] = 'yes';
  return values;
}

/** Adds the headcounts, the turnovers and the funds raised. Sirene's bracket stands in where no recent headcount is known. */
export async function withFigures(
  ctx: Reader,
  actors: readonly StoredActor[],
  years: TableYears,
): Promise<StoredActor[]> {
  const { main, all } = years.headcount;
  const held = await readFigures(
    ctx,
    'team',
    actors.map((one) => one.id),
  );
  const read = actors.map((actor) => {
    const figures = held.get(actor.id);
    return figures ? { ...actor, values: { ...actor.values, ...figureValues(figures, years) } } : actor;
  });
  const sirenToAsk = ({ values }: StoredActor): string | null =>
    all.some((year) => year >= main && values[`headcount_${year}`])
      ? null
      : (values['siren']?.toString() ?? null);
  const bands = await sizeBands(
    ctx,
    read.flatMap((actor) => sirenToAsk(actor) ?? []),
  );
  return read.map((actor) => {
    const bracket = sireneBrackets[bands.get(sirenToAsk(actor) ?? '') ?? ''];
    const values = { ...actor.values, ...(bracket && { [sireneKey(`headcount_${main}`)]: bracket }) };
    const brackets = bracketsOf(values, all);
    return brackets === null ? actor : { ...actor, values: { ...values, [bracketsField.key]: brackets } };
  });
}

interface YearRow extends YearCount {
  readonly type: YearlyType | 'round';
  readonly firstEnteredAt: Date;
  readonly lastEnteredAt: Date;
}

/** The years of the territory's headcounts, turnovers and totals of funds raised, confidential ones included. */
export const enteredFigures: (ctx: Reader) => Promise<EnteredFigures> = keptDuringEdits(async (ctx) => {
  const { rows } = await sql<YearRow>`
    select type, year::int, count(distinct actor_id)::int as count,
      min(entered_at) as "firstEnteredAt", max(entered_at) as "lastEnteredAt" from (
      select f.type, left(f.date, 4) as year, f.actor_id, f.entered_at
      from register.standing_company_fact as f join register.actor as a on a.id = f.actor_id
      where (f.type in ('headcount', 'turnover') or ${kindOf('f')} = 'year_total') and ${owned(ctx, 'a')}
      union all
      select ${indicatorType}, left(f.period, 4), f.actor_id, f.entered_at
      from register.actor_figure as f join register.actor as a on a.id = f.actor_id
      join register.indicator as i on i.id = f.indicator_id
      where f.unknown_reason is null and ${owned(ctx, 'a')}
        and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
    ) as figure where type is not null group by type, year`.execute(ctx.db);
  const enteredIn = rows
    .filter((row) => row.type !== 'round')
    .flatMap((row) => [row.firstEnteredAt, row.lastEnteredAt])
    .map((at) => Number(civilDay(at).slice(0, 4)));
  return {
    headcount: rows.filter((row) => row.type === 'headcount'),
    turnover: rows.filter((row) => row.type === 'turnover'),
    raised: rows.filter((row) => row.type === 'round'),
    enteredIn:
      enteredIn.length === 0 ? null : { first: Math.min(...enteredIn), last: Math.max(...enteredIn) },
  };
});
