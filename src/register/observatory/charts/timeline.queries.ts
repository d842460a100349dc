import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { actorLinks } from '#register/actors/links/links.queries.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';

/** What happened one year to the actors asked for. */
export interface ActorYear {
  readonly year: number;
  readonly begun: YearEvents;
  readonly ended: YearEvents;
  readonly linksBegun: number;
  readonly linksEnded: number;
}

export interface YearEvents {
  readonly count: number;
  /** The first names in order. */
  readonly names: readonly ActorName[];
}

export interface ActorYears {
  readonly total: number;
  /** Actors whose beginning, whose end is known: what the picture covers. */
  readonly withBeginning: number;
  readonly withEnd: number;
  /** Links of these actors, and those whose beginning is known. */
  readonly links: number;
  readonly linksDated: number;
  /** The years in which something happened, oldest first. */
  readonly years: readonly ActorYear[];
}

/** As many names as one year writes. */
export const namesPerYear = 8;

interface CountedYear {
  readonly year: number;
  readonly begun: { count: number; names: ActorName[] };
  readonly ended: CountedYear['begun'];
  linksBegun: number;
  linksEnded: number;
}

/** When the actors asked for began and ended, and when their links did, by year. */
export const actorYears = keptByArguments(readYears);

async function readYears(ctx: Reader, filters: ActorFilters): Promise<ActorYears> {
  const [rows, { links }] = await Promise.all([passingRows(ctx, filters), actorLinks(ctx, filters)]);
  const byYear = new Map<number, CountedYear>();
  const byDate = new Map<PartialDate, CountedYear>();
  const findYear = (date: PartialDate): CountedYear =>
    byYear.getOrInsertComputed(Number(date.slice(0, 4)), (year) => ({
      year,
      begun: { count: 0, names: [] },
      ended: { count: 0, names: [] },
      linksBegun: 0,
      linksEnded: 0,
    }));
  const yearOf = (date: PartialDate): CountedYear =>
    byDate.get(date) ?? byDate.getOrInsertComputed(date, findYear);
  const add = (events: CountedYear['begun'], row: ActorName): void => {
    events.count += 1;
    if (events.count <= namesPerYear) events.names.push({ slug: row.slug, name: row.name });
  };
  for (const row of rows) {
    if (row.activeFrom !== null) add(yearOf(row.activeFrom).begun, row);
    if (row.activeUntil !== null) add(yearOf(row.activeUntil).ended, row);
  }
  for (const { fromDate, untilDate } of links) {
    if (fromDate !== null) yearOf(fromDate).linksBegun += 1;
    if (untilDate !== null) yearOf(untilDate).linksEnded += 1;
  }
  const years = [...byYear.values()].sort((a, b) => a.year - b.year);
  const sum = (count: (one: ActorYear) => number) => years.reduce((total, one) => total + count(one), 0);
  return {
    total: rows.length,
    withBeginning: sum((one) => one.begun.count),
    withEnd: sum((one) => one.ended.count),
    links: links.length,
    linksDated: sum((one) => one.linksBegun),
    years,
  };
}
