import { memoize } from '#kit/base/memoize.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { keepAlive } from '#kit/cache/in-use.ts';
import { differenceOf } from '#kit/cache/sorted-rows.ts';
import { isFictitiousName, realOrAll } from '#kit/formats/fictitious.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { publicReader } from '../core/visibility.queries.ts';
import { type ActorFilters, everyActor } from '../model/filters.rules.ts';
import type { CountedPerimeter } from '../places/in-perimeter.rules.ts';
import { countedPerimeter } from '../places/local-rows.queries.ts';
import { passingRows } from '../search/passing-rows.queries.ts';
import { type FiguresRow, figuresById, publicFigureRows } from './data/cache.queries.ts';
import type { YearFigures } from './data/figures.rules.ts';
import {
  isBasedHere,
  type MeasuredLine,
  measure,
  standingOf,
  type TerritoryMeasure,
} from './measure.rules.ts';
import { type MeasuredActor, measuredFigures } from './measured-figures.rules.ts';

type Rows = readonly ListedRow[];
type Actors = readonly MeasuredActor[];

const bytesPerActor = 250;
const noYears: readonly YearFigures[] = [];
const noFigures = measuredFigures(noYears);

function measuredActor(row: ListedRow, years: readonly YearFigures[]): MeasuredActor {
  const { id, slug, kind, communeCode, country, counting } = row;
  const { headcounts, localJobs, raised } = years === noYears ? noFigures : measuredFigures(years);
  return {
    id,
    slug,
    isFictitious: isFictitiousName(row.name),
    // The two count alike, so a change from one to the other adds nothing up again.
    kind: kind === 'startup' ? 'sme' : kind,
    communeCode,
    country,
    counting,
    foundedOn: row.activeFrom,
    closedOn: row.activeUntil,
    headcounts,
    localJobs,
    raised,
    years,
  };
}

/** Equal for two lists that `measure` cannot tell apart. */
function measuredText(rows: Rows): string {
  return rows
    .map((row) => JSON.stringify(measuredActor(row, noYears)))
    .sort()
    .join();
}

const joinedWith = memoize((_figures: readonly FiguresRow[]) => new WeakMap<Rows, Actors>());

/** Each is searched for in the list, which for so few is quicker than making the list again. */
const replacedMax = 8;

/** The array stays the same after an edit that changes nothing which is measured. */
function withFigures(rows: Rows, figures: readonly FiguresRow[]): Actors {
  const [byId, lists] = [figuresById(figures), joinedWith(figures)];
  const actorOf = (row: ListedRow): MeasuredActor => measuredActor(row, byId.get(row.id)?.years ?? noYears);
  const afterEdit = (): Actors | null => {
    const difference = differenceOf(rows);
    const before = lists.get(difference?.before.deref() ?? []);
    if (!difference || !before) return null;
    const { removed, added } = difference;
    if (measuredText(removed) === measuredText(added)) return before;
    if (added.length !== removed.length || added.length > replacedMax) return null;
    const actors = before.slice();
    for (const row of added) {
      const at = before.findIndex((one) => one.id === row.id);
      if (at < 0) return null;
      actors[at] = actorOf(row);
    }
    return actors;
  };
  const known = lists.get(rows) ?? afterEdit();
  if (!known) requireRoom(rows.length, bytesPerActor);
  const actors = known ?? rows.map(actorOf);
  lists.set(rows, actors);
  keepAlive(actors, [rows, figures]);
  return actors;
}

/** The public organisations that pass the filters, with their public figures. */
export async function measuredActors(reader: Reader, filters: ActorFilters = everyActor): Promise<Actors> {
  const ctx = publicReader(reader);
  const [rows, figures] = await Promise.all([passingRows(ctx, filters), publicFigureRows(ctx)]);
  return withFigures(rows, figures);
}

export interface DirectoryMeasure extends TerritoryMeasure<MeasuredActor> {
  /** The companies that a headline figure counts, and how many fictitious ones it leaves out. */
  readonly real: readonly MeasuredLine<MeasuredActor>[];
  readonly fictitious: number;
  readonly perimeter: CountedPerimeter;
  readonly day: string;
}

const linesOf = memoize((_actors: Actors): MeasuredLine<MeasuredActor>[] => []);

/** The measures of one list share the lines that do not differ. */
export function measureActors(
  actors: Actors,
  perimeter: CountedPerimeter,
  day: string,
): TerritoryMeasure<MeasuredActor> {
  return measure(actors, perimeter, day, linesOf(actors));
}

const measuresOf = memoize((_actors: Actors) => recentResults<DirectoryMeasure>(3));

/** The territory's figures on a day. A candidature may give a perimeter of its own. */
export async function measureTerritory(
  ctx: Reader,
  day: string,
  options: { readonly filters?: ActorFilters; readonly perimeter?: CountedPerimeter } = {},
): Promise<DirectoryMeasure> {
  const [actors, perimeter] = await Promise.all([
    measuredActors(ctx, options.filters),
    options.perimeter ?? countedPerimeter(ctx),
  ]);
  const measured = measuresOf(actors)(`${day} ${perimeter.codes}`, () => {
    const whole = measureActors(actors, perimeter, day);
    const real = realOrAll(whole.companies, (one) => one.organisation.isFictitious);
    return { ...whole, real, fictitious: whole.companies.length - real.length, perimeter, day };
  });
  keepAlive(measured, actors);
  return measured;
}

const basedHereOf = memoize(
  (actors: Actors, perimeter: CountedPerimeter) =>
    new Set(actors.filter((one) => isBasedHere(standingOf(one, perimeter))).map((one) => one.slug)),
);

export async function slugsBasedHere(ctx: Reader): Promise<ReadonlySet<string>> {
  return basedHereOf(await measuredActors(ctx), await countedPerimeter(ctx));
}

/** The rows of the companies that count. */
export const countedRows = memoize(({ companies }: DirectoryMeasure, listed: Rows): Rows => {
  const ids = new Set(companies.map((one) => one.organisation.id));
  return listed.filter((row) => ids.has(row.id));
});

/** How many of the territory's companies are startups. */
export const countStartups = keptByArguments(async (ctx: Reader, day: string): Promise<number> => {
  // A filter on the kind would load the search index.
  const rows = countedRows(await measureTerritory(ctx, day), await listedRows(ctx));
  return rows.filter((row) => row.kind === 'startup').length;
});
