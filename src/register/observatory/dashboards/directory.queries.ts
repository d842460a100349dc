import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { dayOfId, headcountsIn } from '#register/actors/change/headcounts.rules.ts';
import { type PublishedJobs, publishedJobs } from '#register/actors/change/published-jobs.rules.ts';
import { correctedJobYears } from '#register/actors/change/queries.ts';
import { thoseInBatches } from '#register/actors/core/cache.queries.ts';
import { type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor, publicReader } from '#register/actors/core/visibility.queries.ts';
import type { Bracket } from '#register/actors/figures/data/bracket.rules.ts';
import { publicFigureRows } from '#register/actors/figures/data/cache.queries.ts';
import type { TotalledType, YearFigures } from '#register/actors/figures/data/figures.rules.ts';
import { bracketOf } from '#register/actors/figures/lower-bounds.rules.ts';
import { sumText, yearQuantity } from '#register/actors/figures/totals.rules.ts';

export interface DirectoryRow extends ListedRow {
  /** Its first 300 characters. */
  readonly summary: Said<string | null>;
  /** By year. */
  readonly headcounts: Record<string, number>;
  /** The years whose headcount is known only as a bracket. */
  readonly brackets: readonly (Bracket & { readonly year: number })[];
  /** By year, in cents. */
  readonly raised: Record<string, number>;
  readonly turnover: Record<string, number>;
  readonly listedOn: string | null;
  readonly jobs: PublishedJobs;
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

async function summariesByRank(ctx: Reader): Promise<Map<number, DirectoryRow['summary']>> {
  const summaries = new Map<number, DirectoryRow['summary']>();
  for await (const those of thoseInBatches(ctx)) {
    const { rows } = await sql<DirectoryRow['summary'] & { rank: number }>`
      select rank, left(summary_fr, 300) as fr, left(summary_en, 300) as en from register.actor
      where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    for (const { rank, fr, en } of rows) summaries.set(rank, { fr, en });
  }
  return summaries;
}

/** The directory as a visitor reads it, with what each organisation brings to the dashboard's totals. */
export async function publicDirectory(reader: Reader, slugs?: ReadonlySet<string>): Promise<DirectoryRow[]> {
  const ctx = publicReader(reader);
  const rows = (await listedRows(ctx)).filter((row) => slugs?.has(row.slug) ?? true);
  const figures = new Map((await publicFigureRows(ctx)).map((one) => [one.id, one.years]));
  const summaries = await summariesByRank(ctx);
  const corrected = await correctedJobYears(ctx);
  return rows.map((row) => ({
    ...row,
    jobs: publishedJobs(figures.get(row.id) ?? [], corrected.get(row.id)),
    summary: summaries.get(row.rank) ?? { fr: null, en: null },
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
