import { registerDate } from '#register/actors/core/last-change.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import type { LatestTotal } from '#register/actors/figures/latest.rules.ts';
import type { DirectoryMeasure } from '#register/actors/figures/measure.queries.ts';
import { type FigureTotal, latestTotal, noTotal, quoted } from '#register/actors/figures/totals.rules.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { isLocalOnly } from '#register/actors/model/local-filter.rules.ts';
import type { Extra } from '#register/actors/model/pictures.rules.ts';
import { centresFor } from '#register/actors/places/centres.queries.ts';
import { type DashboardNumbers, dashboardNumbers } from './numbers.queries.ts';
import { findPerimeter, listPlaces, type Places } from './perimeters.queries.ts';
import {
  dashboardExtra,
  directoryToken,
  type Perimeter,
  readYear,
  territoryToken,
  usualToken,
  within,
} from './request.rules.ts';
import { indicatorsFor, lastFigureYear, latestTotals, measureYear } from './totals.queries.ts';

export interface BoardNotice {
  readonly code: 'PERIMETER_UNKNOWN' | 'PERIMETER_APART' | 'YEAR_INVALID';
  /** What was asked; of a perimeter that exists, the perimeter itself. */
  readonly text: string;
  readonly perimeter: Perimeter | null;
}

/** Everything that a dashboard says, before it is said. */
export interface Board {
  readonly perimeter: Perimeter;
  readonly places: Places;
  readonly year: number;
  readonly isYearAsked: boolean;
  /** As the address has them. */
  readonly asked: ActorFilters;
  /** The same, within the perimeter. */
  readonly filters: ActorFilters;
  readonly numbers: DashboardNumbers;
  /** By indicator's code, as of `year`, or as of today when the address names no year. */
  readonly latest: ReadonlyMap<string, LatestTotal>;
  readonly indicators: readonly TypedIndicator[];
  /** On the territory's dashboard, as of the same day as `latest`. */
  readonly measured: DirectoryMeasure | null;
  readonly notices: readonly BoardNotice[];
  /** What the addresses of this dashboard keep. */
  readonly extra: Extra;
  /** When the register last changed. */
  readonly at: Date | null;
}

const shown = (text: string) => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

/** Reads what a dashboard is asked, and every number of it; `today` is the civil day. */
export async function readBoard(
  ctx: Reader,
  params: URLSearchParams,
  asked: ActorFilters,
  today: string,
  defaultToken = '',
): Promise<Board> {
  const notices: BoardNotice[] = [];
  const places = await listPlaces(ctx);
  const token = params.get('perimetre') ?? (isLocalOnly(asked) ? territoryToken : defaultToken);
  const found = findPerimeter(token, places);
  if (found === null) notices.push({ code: 'PERIMETER_UNKNOWN', text: shown(token), perimeter: null });
  const narrowed = within(asked, found ?? places.register, await centresFor(ctx, asked.commune));
  if (narrowed === null) notices.push({ code: 'PERIMETER_APART', text: token, perimeter: found });
  const perimeter = narrowed === null ? places.register : (found ?? places.register);
  const filters = narrowed ?? asked;
  const given = readYear(params.get('annee') ?? '');
  if (given === 'invalid')
    notices.push({ code: 'YEAR_INVALID', text: shown(params.get('annee') ?? ''), perimeter: null });
  const thisYear = Number(today.slice(0, 4));
  const typed = typeof given === 'number' ? given : null;
  const latest = await latestTotals(ctx, filters, typed ?? thisYear);
  return {
    perimeter,
    places,
    year: typed ?? (await lastFigureYear(ctx, thisYear)) ?? thisYear - 1,
    isYearAsked: typed !== null,
    asked,
    filters,
    numbers: await dashboardNumbers(ctx, filters),
    latest: new Map([...latest].map(([code, total]) => [code, quoted(total)])),
    indicators: await indicatorsFor(ctx, filters),
    measured: isLocalOnly(filters) ? await measureYear(ctx, filters, typed ?? thisYear) : null,
    notices,
    extra: dashboardExtra(perimeter.token || (usualToken(asked) && directoryToken), typed),
    at: await registerDate(ctx),
  };
}

/** The total of an indicator in a year; « non connu » when nothing is there. */
export function totalOf(board: Pick<Board, 'numbers'>, code: string, year: number): FigureTotal {
  return quoted(
    board.numbers.totals.find((one) => one.code === code && one.year === year) ?? noTotal(code, year),
  );
}

/** The years that a dashboard can be asked for: those with a figure or a creation, of the last sixty, the most recent first. */
export function yearsOfBoard({ numbers, year }: Board, today: string): number[] {
  const thisYear = Number(today.slice(0, 4));
  const told = [
    ...numbers.totals.map((one) => one.year),
    ...numbers.spans.flatMap((one) => [one.from, one.until].flatMap((each) => each ?? [])),
    year,
    thisYear - 1,
  ].filter((one) => one <= thisYear && (one > thisYear - 60 || one === year));
  const [first, last] = [Math.min(...told), Math.max(...told)];
  if (last - first > 200) return [...new Set(told)].sort((a, b) => b - a);
  return Array.from({ length: last - first + 1 }, (_one, rank) => last - rank);
}

/** The year whose funds raised are shown: the one asked for, or else the one that the home page quotes. */
export function fundsYear({ indicators, numbers, latest, isYearAsked, year }: Board): number {
  const code = indicators.find((one) => one.type === 'round')?.code ?? '';
  const past = numbers.totals.filter((one) => one.year <= (latest.get(code)?.year ?? year));
  return isYearAsked ? year : (latestTotal(past, code)?.year ?? year);
}

/** How many organisations a total could cover: on the territory's dashboard, its companies. */
export function coverageBase({ measured, indicators, numbers }: Board, total: FigureTotal): number {
  if (!measured || !indicators.some((one) => one.code === total.code && one.type !== null))
    return total.companies ?? numbers.total;
  return total.companies ?? Math.max(total.known, measured.companies.length);
}
