// What a national list counts in each commune. Every row is counted by the same rule, wherever it is.

import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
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

export interface Tally {
  companies: number;
  /** By the tag's position in the list's `tags`. */
  readonly tags: Record<string, number>;
  /** By year. */
  readonly founded: Record<string, number>;
  /** By period. */
  readonly raised: Record<string, Sum>;
}

export interface ListCounts {
  /** What the list's organisations are: the team said that they are start-ups, or they are there for a round. */
  readonly subject: 'startups' | 'companies' | 'funded';
  readonly tags: readonly Tag[];
  readonly communes: Readonly<Record<string, Tally>>;
  /** The companies abroad or without a known town, which are in no comparison. */
  readonly unplaced: Tally;
  readonly abroad: number;
  /** Set if the list is invented. These places then stand for the communes, and the first is the territory. */
  readonly invented?: readonly { readonly name: string; readonly population: number }[];
}

export interface ListedCompany {
  /** A commune's code, `abroad`, or null. */
  readonly place: string | null;
  readonly labels: string[];
  readonly founded: string | null;
  /** Cents, by period. */
  readonly raised: Record<string, number>;
}

export function emptyTally(): Tally {
  return { companies: 0, tags: {}, founded: {}, raised: {} };
}

function addTo(total: Tally, { companies, tags, founded, raised }: Tally): void {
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

export function sumOfTallies(tallies: Iterable<Tally | undefined>): Tally {
  const total = emptyTally();
  for (const one of tallies) if (one) addTo(total, one);
  return total;
}

const placedMin = 100;
const regionsMin = 10;
const parisRegion = '11';

/** Most rows have a French town, in ten regions or more, and no region has over a third of them, or four fifths for Paris's. */
export function coversCountry(places: readonly (string | null)[]): boolean {
  const regions = new Map<string, number>();
  let placed = 0;
  for (const place of places) {
    const commune = place === null || place === 'abroad' ? undefined : frenchCommunes().byCode.get(place);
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

/** Lists write a small amount, such as 0.01 M€, where they do not know it. */
const unknownCentsMax = 1_000_000;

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
  for (const [at, { place, founded, raised }] of companies.entries()) {
    const isPlaced = place !== null && place !== 'abroad';
    if (isPlaced) communes[place] ??= emptyTally();
    addTo((isPlaced && communes[place]) || unplaced, {
      companies: 1,
      tags: Object.fromEntries(
        (keys[at] ?? []).flatMap((key) => positions.get(key) ?? []).map((tag) => [tag, 1]),
      ),
      founded: founded ? { [founded]: 1 } : {},
      raised: Object.fromEntries(
        Object.entries(raised)
          .filter(([, cents]) => cents > unknownCentsMax)
          .map(([period, cents]) => [period, { cents, companies: 1, largest: cents }]),
      ),
    });
  }
  const abroad = companies.filter(({ place }) => place === 'abroad').length;
  return { subject, tags, communes, unplaced, abroad };
}
