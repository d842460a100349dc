import { actorSirens } from '../actors/lookup.queries.ts';
import { dayOfId, headcountsIn } from '../change/headcounts.rules.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { publicReader } from '../core/visibility.queries.ts';
import type { Bracket } from '../figure-data/bracket.rules.ts';
import { publicFigureRows } from '../figure-data/cache.queries.ts';
import type { TotalledType, YearFigures } from '../figure-data/figures.rules.ts';
import { bracketOf } from '../figures/lower-bounds.rules.ts';
import { sumText, yearQuantity } from '../figures/totals.rules.ts';

export interface DirectoryRow extends ListedRow {
  readonly siren: string | null;
  /** By year. */
  readonly headcounts: Record<string, number>;
  /** The years whose headcount is known only as a bracket. */
  readonly brackets: readonly (Bracket & { readonly year: number })[];
  /** By year, in cents. */
  readonly raised: Record<string, number>;
  readonly turnover: Record<string, number>;
  readonly listedOn: string | null;
  /** By year, the day on which its headcount or bracket was entered. */
  readonly headcountsEnteredOn: Record<string, string>;
}

function valuesByYear(years: readonly YearFigures[], type: TotalledType): Record<string, number> {
  const values = years.flatMap((one): [number, number][] => {
    const quantity = one.type === type ? yearQuantity(one) : null;
    return quantity === null
      ? []
      : [[one.year, Number(sumText(quantity, type === 'headcount' ? 'number' : 'money'))]];
  });
  return Object.fromEntries(values);
}

/** The directory as a visitor reads it, with what each organisation brings to the dashboard's totals. */
export async function publicDirectory(reader: Reader): Promise<DirectoryRow[]> {
  const ctx = publicReader(reader);
  const rows = await listedRows(ctx);
  const figures = new Map((await publicFigureRows(ctx)).map((one) => [one.id, one.years]));
  const sirens = await actorSirens(
    ctx,
    rows.map((row) => row.slug),
  );
  return rows.map((row) => ({
    ...row,
    siren: sirens.get(row.slug) ?? null,
    headcounts: valuesByYear(figures.get(row.id) ?? [], 'headcount'),
    brackets: (figures.get(row.id) ?? []).flatMap((one) => {
      const bracket = bracketOf(one);
      return bracket ? { ...bracket, year: one.year } : [];
    }),
    raised: valuesByYear(figures.get(row.id) ?? [], 'round'),
    turnover: valuesByYear(figures.get(row.id) ?? [], 'turnover'),
    listedOn: dayOfId(row.id),
    headcountsEnteredOn: Object.fromEntries(
      headcountsIn(figures.get(row.id) ?? []).flatMap(({ year, enteredOn }) =>
        enteredOn ? [[year, enteredOn]] : [],
      ),
    ),
  }));
}
