import { memoize } from '#kit/base/memoize.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { headcountIn, type YearHeadcount } from '../figure-data/headcount-choice.rules.ts';
import { type DirectoryMeasure, measureTerritory } from '../figures/measure.queries.ts';
import { isActiveOn, type Standing } from '../figures/measure.rules.ts';
import { type Doubt, doubtAbout } from './rules.ts';

function activeCompanies({ companies, apart, day }: DirectoryMeasure): DirectoryMeasure['companies'] {
  const others = apart.filter((one) => one.standing !== 'not_company' && isActiveOn(one.organisation, day));
  return [...companies, ...others];
}

const doubtCount = memoize(
  (measured: DirectoryMeasure): number =>
    activeCompanies(measured).filter((line) => doubtAbout(line, measured.perimeter)).length,
);

export async function countDoubts(ctx: Reader, day: string): Promise<number> {
  return doubtCount(await measureTerritory(ctx, day));
}

export interface CountingRow {
  readonly actor: ListedRow;
  readonly standing: Standing;
  readonly doubt: Doubt | null;
  readonly headcount: YearHeadcount | null;
  readonly localJobs: YearHeadcount | null;
}

/** The active public companies, the largest first. */
export async function countingRows(ctx: Reader, day: string): Promise<CountingRow[]> {
  const measured = await measureTerritory(ctx, day);
  const lines = new Map(activeCompanies(measured).map((line) => [line.organisation.id, line]));
  const year = Number(day.slice(0, 4));
  const rows = (await listedRows(ctx)).flatMap((actor): CountingRow | [] => {
    const line = lines.get(actor.id);
    if (!line) return [];
    return {
      actor,
      standing: line.standing,
      doubt: doubtAbout(line, measured.perimeter),
      headcount: headcountIn(line.organisation.headcounts, year),
      localJobs: headcountIn(line.organisation.localJobs, year),
    };
  });
  return rows.sort((a, b) => (b.headcount?.value ?? -1) - (a.headcount?.value ?? -1));
}
