import { sql } from 'kysely';
import { type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { readFiguresAs } from '#register/actors/figures/data/figures.queries.ts';
import { headcountIn, type YearHeadcount } from '#register/actors/figures/data/headcount-choice.rules.ts';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import type { Standing } from '#register/actors/figures/measure.rules.ts';
import { measuredFigures } from '#register/actors/figures/measured-figures.rules.ts';
import { yearSubject } from '#register/actors/publishing/rules.ts';
import { activeCompanies, type Doubt, doubtAbout } from './rules.ts';

export interface CountingRow {
  readonly actor: ListedRow;
  readonly standing: Standing;
  readonly doubt: Doubt | null;
  readonly headcount: YearHeadcount | null;
  /** With those that are hidden, so that the team can correct them. */
  readonly localJobs: YearHeadcount | null;
  readonly hidesStaff: boolean;
}

/** By id, the local jobs of each company whose headcounts are hidden, or this year's or last year's. */
async function readHiddenStaff(ctx: Reader, year: number): Promise<Map<string, readonly YearHeadcount[]>> {
  const subjects = ['headcount', ...[year - 1, year].map((one) => yearSubject('headcount', one))];
  const { rows } = await sql<{ id: string }>`select distinct coalesce(a.survivor_id, a.id) as id
    from register.figure_choice as c join register.actor as a on a.id = c.actor_id
    where c.confidential and c.subject = any(${subjects}::text[]) and ${owned(ctx, 'a')}`.execute(ctx.db);
  const ids = rows.map((row) => row.id);
  const jobs = await readFiguresAs(ctx, 'team', ids, ({ years }) => measuredFigures(years).localJobs);
  return new Map(ids.map((id) => [id, jobs.get(id) ?? []]));
}

/** The active public companies, the largest first. */
export async function countingRows(ctx: Reader, day: string): Promise<CountingRow[]> {
  const measured = await measureTerritory(ctx, day);
  const lines = new Map(activeCompanies(measured, day).map((line) => [line.organisation.id, line]));
  const year = Number(day.slice(0, 4));
  const hidden = await readHiddenStaff(ctx, year);
  const rows = (await listedRows(ctx)).flatMap((actor): CountingRow | [] => {
    const line = lines.get(actor.id);
    if (!line) return [];
    return {
      actor,
      standing: line.standing,
      doubt: doubtAbout(line, measured.perimeter),
      headcount: headcountIn(line.organisation.headcounts, year),
      localJobs: headcountIn(hidden.get(actor.id) ?? line.organisation.localJobs, year),
      hidesStaff: hidden.has(actor.id),
    };
  });
  return rows.sort((a, b) => (b.headcount?.value ?? -1) - (a.headcount?.value ?? -1));
}
