// What a national list counts in each commune. Every row is counted by the same rule, wherever it is.

import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { isBasedInside, type ListedSite } from '#register/actors/places/head-office.rules.ts';
import { frenchTerritories } from '#sirene/public.ts';
import { type Tag, tagReader, withFamilies } from './tags.rules.ts';

/** The period of all that a company has raised. Any other period is a year. */
export const toDate = 'all';

export interface Sum {
  readonly cents: number;
  readonly companies: number;
  /** The part of the company that raised most. */
  readonly largest: number;
}

/** Of the column that the team named. `blank` rows have no value, and are not taken for zero. */
interface ColumnSum {
  readonly total: number;
  readonly known: number;
  readonly blank: number;
}

export interface Tally {
  summed?: ColumnSum;
  /** Or organisations, if that is the list's subject. */
  companies: number;
  /** By the tag's position in the list's `tags`. */
  readonly tags: Record<string, number>;
  /** By year. */
  readonly founded: Record<string, number>;
  /** By period. */
  readonly raised: Record<string, Sum>;
}

/** Its place is a commune's code, `abroad`, or null. */
type Site = ListedSite<string | null>;

/** It has sites in several places, or the list gives only a branch of it. */
interface SpreadCompany {
  readonly sites: readonly Site[];
  readonly tally: Tally;
}

export interface ListCounts {
  /** What the list's organisations are: the team said that they are start-ups, they are there for a round, or they are not companies. */
  readonly subject: 'startups' | 'companies' | 'funded' | 'organisations';
  /** The heading of the column that is summed. */
  readonly column?: string;
  /** The team's plural word for what that column counts, or else for the rows. */
  readonly word?: string;
  readonly tags: readonly Tag[];
  readonly communes: Readonly<Record<string, Tally>>;
  /** The companies that one commune's tally cannot hold. Absent from counts that took each row for a company. */
  readonly spread?: readonly SpreadCompany[];
  /** The companies abroad or without a known town, which are in no comparison. */
  readonly unplaced: Tally;
  readonly abroad: number;
  /** Set if the list is invented. These places then stand for the communes, and the first is the territory. */
  readonly invented?: readonly { readonly name: string; readonly population: number }[];
}

export interface ListedCompany {
  readonly names: string[];
  readonly sirens: string[];
  readonly sites: Site[];
  readonly labels: string[];
  readonly founded: string | null;
  /** Cents, by period. */
  readonly raised: Record<string, number>;
}

/** An organisation in one town, with its value in the summed column. */
export interface ListedRow {
  readonly place: string | null;
  readonly value: number | null;
}

/** A company's part in a sum. Its keys stand for its names and its SIREN. */
export interface ListedAmount {
  readonly keys: readonly string[];
  readonly departments: readonly string[];
  readonly period: string;
  readonly cents: number;
}

export interface CountedList {
  readonly counts: ListCounts;
  readonly amounts: readonly ListedAmount[];
}

export function emptyTally(): Tally {
  return { companies: 0, tags: {}, founded: {}, raised: {} };
}

function addTo(total: Tally, { companies, tags, founded, raised, summed }: Tally): void {
  if (summed) {
    const { total: sum = 0, known = 0, blank = 0 } = total.summed ?? {};
    total.summed = { total: sum + summed.total, known: known + summed.known, blank: blank + summed.blank };
  }
  total.companies += companies;
  for (const [tag, count] of Object.entries(tags)) total.tags[tag] = (total.tags[tag] ?? 0) + count;
  for (const [year, count] of Object.entries(founded))
    total.founded[year] = (total.founded[year] ?? 0) + count;
  for (const [period, sum] of Object.entries(raised)) {
    const before = total.raised[period] ?? { cents: 0, companies: 0, largest: 0 };
    total.raised[period] = {
      cents: before.cents + sum.cents,
      companies: before.companies + sum.companies,
      largest: Math.max(before.largest, sum.largest),
    };
  }
}

/**
 * By the place that `placeOf` gives each commune. A company counts once in each place where it has a site.
 * As in the directory, its funds count only where it is based.
 */
export function talliesByPlace(
  { communes, spread = [] }: ListCounts,
  placeOf: (commune: string) => string | undefined,
): Map<string | undefined, Tally> {
  const tallies = new Map<string | undefined, Tally>();
  const add = (place: string | undefined, tally: Tally): void =>
    addTo(tallies.getOrInsertComputed(place, emptyTally), tally);
  for (const [code, tally] of Object.entries(communes)) add(placeOf(code), tally);
  for (const { sites, tally } of spread) {
    const placed = sites.map((one) => ({
      ...one,
      place: isCommune(one.place) ? placeOf(one.place) : undefined,
    }));
    for (const own of new Set(placed.map(({ place }) => place)))
      add(own, isBasedInside(placed, (place) => place === own) ? tally : { ...tally, raised: {} });
  }
  return tallies;
}

/** Of the communes that pass the test, taken as one place. */
export function tallyOf(counts: ListCounts, isInside: (commune: string) => boolean = () => true): Tally {
  return talliesByPlace(counts, (code) => (isInside(code) ? '' : undefined)).get('') ?? emptyTally();
}

function isCommune(place: string | null): place is string {
  return place !== null && place !== 'abroad';
}

const placedMin = 100;
const regionsMin = 10;
const parisRegion = '11';

/** Most rows have a French town, in ten regions or more, and no region has over a third of them, or four fifths for Paris's. */
export function coversCountry(places: readonly (string | null)[]): boolean {
  const regions = new Map<string, number>();
  let placed = 0;
  for (const place of places) {
    const commune = isCommune(place) ? frenchCommunes().byCode.get(place) : undefined;
    if (!commune) continue;
    const region = frenchTerritories().regionOfDepartment.get(commune.department) ?? '';
    regions.set(region, (regions.get(region) ?? 0) + 1);
    placed += 1;
  }
  const isSpread = [...regions].every(
    ([code, count]) => count <= placed * (code === parisRegion ? 0.8 : 1 / 3),
  );
  return placed >= placedMin && 2 * placed > places.length && regions.size >= regionsMin && isSpread;
}

export function countCompanies(
  companies: readonly ListedCompany[],
  subject: ListCounts['subject'],
): ListCounts {
  const read = tagReader();
  const keys = companies.map(({ labels }) => read.keysOf(labels));
  const tags = withFamilies(read.tags, keys);
  const positions = new Map(tags.map(({ key }, at) => [key, at]));
  const communes: Record<string, Tally> = {};
  const unplaced = emptyTally();
  const spread: SpreadCompany[] = [];
  let abroad = 0;
  for (const [at, company] of companies.entries()) {
    const tally = tallyOfOne(
      company,
      (keys[at] ?? []).flatMap((key) => positions.get(key) ?? []),
    );
    const known = company.sites.filter(({ place }) => place !== null);
    const sites = [...new Map(known.map((one) => [`${one.place} ${one.isHeadOffice}`, one])).values()];
    const first = sites.map(({ place }) => place).find(isCommune);
    if (first === undefined) {
      addTo(unplaced, tally);
      abroad += Number(sites.length > 0);
    } else if (sites.every(({ place }) => place === first) && isBasedInside(sites, () => true)) {
      communes[first] ??= emptyTally();
      addTo(communes[first], tally);
    } else spread.push({ sites, tally });
  }
  return { subject, tags, communes, spread, unplaced, abroad };
}

export function countOrganisations(rows: readonly ListedRow[]): ListCounts {
  const one = { names: [], sirens: [], labels: [], founded: null, raised: {} };
  return countCompanies(
    rows.map(({ place }) => ({ ...one, sites: [{ place }] })),
    'organisations',
  );
}

export function withColumn(counts: ListCounts, column: string, rows: readonly ListedRow[]): ListCounts {
  const communes: Record<string, Tally> = structuredClone(counts.communes);
  for (const { place, value } of rows) {
    if (!isCommune(place)) continue;
    const summed = { total: value ?? 0, known: Number(value !== null), blank: Number(value === null) };
    communes[place] ??= emptyTally();
    addTo(communes[place], { ...emptyTally(), summed });
  }
  return { ...counts, column, communes };
}

function tallyOfOne({ founded, raised }: ListedCompany, tags: readonly number[]): Tally {
  return {
    companies: 1,
    tags: Object.fromEntries(tags.map((tag) => [tag, 1])),
    founded: founded ? { [founded]: 1 } : {},
    raised: Object.fromEntries(
      Object.entries(raised).map(([period, cents]) => [period, { cents, companies: 1, largest: cents }]),
    ),
  };
}
