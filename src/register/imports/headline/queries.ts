import { sumCents } from '#kit/base/money.ts';
import { withPauses } from '#kit/base/sequence.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { importedIndicators } from '#register/actors/figures/built-in.rules.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { measuredActors } from '#register/actors/figures/measure.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import type { NewCompanies } from '../facts/new-companies.queries.ts';
import { isStored } from '../facts/outcomes.rules.ts';
import { type FactsPlan, type FactsRegister, staysPrivate } from '../facts-plan.rules.ts';
import type { ImportPlan } from '../plan.queries.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { Forecast, type Headline, withJobs } from './rules.ts';

async function startForecast(ctx: Reader, day: string): Promise<Forecast> {
  return new Forecast({
    organisations: new Map((await measuredActors(ctx)).map((one) => [one.id, one])),
    indicators: importedIndicators(await readIndicators(ctx.db, ctx.territory)),
    perimeter: await countedPerimeter(ctx),
    day,
  });
}

export interface ListGain {
  /** The plan's rows, which are counted as they are read. They can be read once. */
  readonly rows: Iterable<PlannedRow>;
  /** Of the rows read so far. */
  total(): Headline;
}

export async function listGain(
  ctx: Reader,
  day: string,
  { rows, repeated }: ImportPlan,
  columns: readonly MappedColumn[],
): Promise<ListGain> {
  const forecast = await startForecast(ctx, day);
  function* counted(): Generator<PlannedRow, void, undefined> {
    for (const row of rows) {
      forecast.addRow(row, columns);
      if (row.actor && (repeated.get(row.actor)?.last ?? 0) <= row.line) forecast.settle(row.actor);
      yield row;
    }
  }
  return { rows: counted(), total: () => forecast.gain() };
}

export async function factsGain(
  ctx: Reader,
  day: string,
  { facts, gains, published }: FactsPlan,
  register: FactsRegister,
  { planned = [], places }: Partial<NewCompanies> & Pick<NewCompanies, 'places'>,
): Promise<Headline> {
  const forecast = await startForecast(ctx, day);
  for await (const row of withPauses(planned)) forecast.addRow(row, []);
  for (const [id, { counting }] of places) if (counting) forecast.change(id, (one) => ({ ...one, counting }));
  for await (const fact of withPauses(published.has('headcount') ? facts : [])) {
    const { actor, content, outcome } = fact;
    if (content.type === 'headcount' && isStored(outcome) && !staysPrivate(fact, register))
      forecast.change(actor.id, (one) =>
        withJobs(one, 'headcounts', Number(content.date), String(content.number)),
      );
  }
  const gain = forecast.gain();
  const rounds = gains.filter(({ type }) => type === 'round').map(({ local }) => local);
  return { ...gain, cents: gain.cents + sumCents(rounds) };
}
