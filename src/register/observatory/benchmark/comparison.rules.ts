// A territory among the places of its kind, as one list counts them.
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { epciOf, everyEpci, everyEpt } from '#register/actors/places/epci.rules.ts';
import {
  everyTerritory,
  findTerritory,
  type NamedTerritory,
  type TerritoryKind,
} from '#register/actors/places/territory-codes.rules.ts';
import { emptyTally, type ListCounts, type Tally, talliesByPlace, tallyOf } from './counts.rules.ts';

/** The team's page. */
export const comparisonPath = '/acteurs/comparaison';

export interface Benchmark {
  /** The same for every version of a list. */
  readonly key: string;
  /** Several if its file was imported twice. */
  readonly importIds?: readonly string[];
  readonly source: Pick<ImportSource, 'title' | 'publisher'>;
  /** When it was published, or else read. */
  readonly day: string;
  readonly counts: ListCounts;
  readonly isPublic: boolean;
  /** It was counted by rows, and repeats a local company: its figures may be too high until it is imported again. */
  readonly needsRecount?: boolean;
  /** The periods whose sums include an amount that is not public any more. */
  readonly hiddenPeriods: readonly string[];
  /** The last version of an earlier date. */
  readonly earlier: Pick<Benchmark, 'day' | 'counts' | 'isPublic'> | null;
}

export interface Area {
  readonly code: string;
  readonly name: string;
  readonly population: number;
  readonly tally: Tally;
  /** Set if some of its communes are the territory's, and are left out of it: its population with them. */
  readonly wholePopulation?: number;
}

export interface Comparison {
  readonly list: Benchmark;
  readonly places: readonly NamedTerritory[];
  /** What it is compared with. */
  readonly level: TerritoryKind;
  /** The perimeter is not one whole place of that kind. */
  readonly isComposite: boolean;
  readonly own: Area;
  readonly country: Area;
  /** Every place of that kind, without the territory's communes. */
  readonly others: readonly Area[];
  /** Those of at least `floor` inhabitants, among which it is ranked. */
  readonly group: readonly Area[];
  readonly floor: number;
}

/** The group depends on the territory's population alone, and has every larger place. */
const floors = [400_000, 200_000, 100_000, 50_000, 20_000];

function populationOf(communes: Iterable<string>): number {
  return [...communes].reduce((sum, code) => sum + (frenchCommunes().byCode.get(code)?.population ?? 0), 0);
}

function inhabitants(areas: readonly Pick<Area, 'population'>[]): number {
  return areas.reduce((sum, one) => sum + one.population, 0);
}

function levelOf(places: readonly NamedTerritory[]): TerritoryKind {
  if (places.length === 1 && places[0]) return places[0].kind;
  return places.every(({ kind }) => kind === 'department') ? 'department' : 'epci';
}

/** The code of the place of this kind that a commune is in. */
export function placeAround(commune: string, level: TerritoryKind): string | undefined {
  if (level === 'commune') return commune;
  return level === 'epci' ? epciOf(commune)?.code : frenchCommunes().byCode.get(commune)?.department;
}

function everyPlace(level: TerritoryKind): Omit<Area, 'tally'>[] {
  if (level === 'epci') return everyEpci();
  if (level === 'commune') return [...frenchCommunes().byCode.values()];
  return everyTerritory()
    .filter(({ kind }) => kind === level)
    .map(({ code, name, communes }) => ({ code, name, population: populationOf(communes) }));
}

/** An EPCI goes by its largest town if its name has that town's, and otherwise by its own name and that town's. */
export function shortName({ code, name }: Pick<Area, 'code' | 'name'>): string {
  const place = findTerritory(code);
  if (place?.kind !== 'epci') return name;
  const [town] = place.communes
    .flatMap((one) => frenchCommunes().byCode.get(one) ?? [])
    .sort((a, b) => b.population - a.population);
  if (town && name.includes(town.name)) return town.name;
  return name.replace(/^C[ACU] (?:du |de la |des |de l'|de |d')?/, '') + (town ? ` (${town.name})` : '');
}

export function ownTally(counts: ListCounts, places: readonly NamedTerritory[]): Tally {
  const codes = new Set(counts.invented ? ['0'] : places.flatMap((place) => place.communes));
  return tallyOf(counts, (code) => codes.has(code));
}

function areasOf(
  counts: ListCounts,
  places: readonly NamedTerritory[],
): [Omit<Area, 'tally'>, Area[], number] {
  const { communes, invented } = counts;
  if (invented) {
    const all = invented.map((one, at) => ({
      ...one,
      code: String(at),
      tally: communes[at] ?? emptyTally(),
    }));
    const [own = { code: '', name: '', population: 0 }] = all;
    return [own, all.slice(1), inhabitants(all)];
  }
  const level = levelOf(places);
  const inside = new Set(places.flatMap((place) => place.communes));
  const shared = Map.groupBy(inside, (code) => placeAround(code, level));
  const tallies = talliesByPlace(counts, (code) => (inside.has(code) ? undefined : placeAround(code, level)));
  const none = emptyTally();
  const all = everyPlace(level);
  const others = all.map(({ code, name, population }): Area => {
    const area = { code, name, population, tally: tallies.get(code) ?? none };
    const taken = shared.get(code);
    return taken
      ? { ...area, population: population - populationOf(taken), wholePopulation: population }
      : area;
  });
  const [only, second] = places;
  const { code, name } = only && !second ? only : { code: '', name: '' };
  const own = { code, name, population: populationOf(inside) };
  return [own, others.filter(({ population }) => population > 0), inhabitants(all)];
}

/** Null for a territory without a perimeter in France. */
export function compare(list: Benchmark, places: readonly NamedTerritory[]): Comparison | null {
  const { counts } = list;
  if (places.length === 0 && !counts.invented) return null;
  const [own, others, population] = areasOf(counts, places);
  if (own.population === 0) return null;
  const floor = floors.find((size) => own.population >= size) ?? 0;
  return {
    list,
    places: counts.invented ? [] : places,
    level: counts.invented ? 'epci' : levelOf(places),
    isComposite: !counts.invented && (places.length > 1 || everyEpt().some(({ code }) => code === own.code)),
    own: { ...own, tally: ownTally(counts, places) },
    country: { code: '', name: 'France', population, tally: tallyOf(counts) },
    others,
    group: others.filter((one) => (one.wholePopulation ?? one.population) >= floor),
    floor,
  };
}
