import { officialAreas } from '#kit/base/official-areas.ts';
import { PreparedMap } from '#kit/base/prepared-places.ts';
import { foldName } from '../core/fold-name.rules.ts';
import { communeKey, type NamedPlace, type Territories } from './place.rules.ts';

interface Named {
  readonly code: string;
  readonly nom: string;
}

let read: Territories | null = null;

/**
 * Communes, departments and regions of France as the package `@etalab/decoupage-administratif` gives them (INSEE's official
 * geographic code, Licence Ouverte).
 */
export function frenchTerritories(): Territories {
  read ??= readTerritories();
  return read;
}

function readTerritories(): Territories {
  const regions = officialAreas<Named>('regions');
  const departments = officialAreas<Named & { readonly region?: string }>('departements');
  const communes = new PreparedMap<NamedPlace>('namedPlaces');
  const areas = new Map<string, readonly string[]>();
  const placeNamed = (key: string): NamedPlace | undefined => {
    const [commune, area] = [communes.get(key), areas.get(key)];
    if (!area) return commune;
    return { departments: [...new Set([...(commune?.departments ?? []), ...area])], isWellKnown: true };
  };
  const addPlace = (name: string, codes: readonly string[]) => {
    const key = communeKey(name);
    areas.set(key, [...(areas.get(key) ?? []), ...codes]);
  };
  const onlyDepartment = (key: string): string | undefined => {
    const codes = communes.get(key)?.departments;
    return codes?.length === 1 ? codes[0] : undefined;
  };
  const regionOfName = new Map([
    ...regions.map((one) => [foldName(one.nom), one.code] as const),
    ...formerRegions,
  ]);
  for (const { nom, code } of departments) addPlace(nom, [code]);
  for (const [name, region] of regionOfName)
    addPlace(
      name,
      departments.filter((one) => one.region === region).map((one) => one.code),
    );
  return {
    departmentOfName: new Map(departments.map((one) => [foldName(one.nom), one.code])),
    regionOfName,
    regionOfDepartment: new Map(departments.map((one) => [one.code, one.region ?? ''])),
    departmentOfCommune: { get: onlyDepartment },
    places: { get: placeNamed },
  };
}

/** Regions before 2016 (loi n° 2015-29 of 16 January 2015), as lists still write them, with the one each is part of. */
const formerRegions: readonly (readonly [string, string])[] = [
  ['alsace', '44'],
  ['lorraine', '44'],
  ['champagne ardenne', '44'],
  ['aquitaine', '75'],
  ['limousin', '75'],
  ['poitou charentes', '75'],
  ['auvergne', '84'],
  ['rhone alpes', '84'],
  ['bourgogne', '27'],
  ['franche comte', '27'],
  ['languedoc roussillon', '76'],
  ['midi pyrenees', '76'],
  ['nord pas calais', '32'],
  ['nord pas de calais', '32'],
  ['picardie', '32'],
  ['basse normandie', '28'],
  ['haute normandie', '28'],
  ['centre', '24'],
  ['paca', '93'],
  ['idf', '11'],
  ['ile france', '11'],
];

let kept: ReadonlyMap<string, string> | null = null;

/** The names of departments by their code, as `@etalab/decoupage-administratif` gives them (INSEE, Licence Ouverte). Read once. */
export function departmentNames(): ReadonlyMap<string, string> {
  if (kept) return kept;
  const rows = officialAreas<{
    code: string;
    nom: string;
  }>('departements');
  kept = new Map(rows.map(({ code, nom }) => [code, nom]));
  return kept;
}
