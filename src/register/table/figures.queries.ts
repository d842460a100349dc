import type { CellValue } from '#kit/fields/field.ts';
import { sizeBands } from '#sirene/public.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { StoredActor } from '../fields/field.rules.ts';
import { readFigures } from '../figure-data/figures.queries.ts';
import type { ActorFigures } from '../figure-data/figures.rules.ts';
import { latestOf } from '../figure-data/summary.rules.ts';
import { turnoverKey } from './columns.rules.ts';
import { bracketsField, bracketsOf, headcountValue, sireneBrackets, sireneKey } from './headcount.rules.ts';
import type { TableYears } from './years.rules.ts';

function figureValues({ facts, years }: ActorFigures, columns: TableYears): Record<string, CellValue> {
  const values: Record<string, CellValue> = {};
  for (const one of years) {
    const content = one.shown[0]?.content;
    if (one.type === 'headcount' && content?.is === 'words')
      values[`headcount_${one.year}`] = headcountValue(content.words);
  }
  for (const { date, number } of facts.headcount) values[`headcount_${date}`] = number?.toString() ?? null;
  for (const { date, euroCents } of facts.turnover)
    values[turnoverKey(Number(date), columns)] = euroCents?.toString() ?? null;
  values['funds_raised'] = latestOf(facts).raised.euroCents?.toString() ?? null;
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
