// The communes and their groups, by code, postcode and name.
import { officialAreas } from '#kit/base/official-areas.ts';
import { type Commune, largeTown } from '#register/actors/places/communes.rules.ts';
import type { EpciRow } from '#register/actors/places/epci.rules.ts';
import { placeKey } from '#register/actors/places/place-key.rules.ts';
import { communeKey, type NamedPlace } from '#sirene/matching/place.rules.ts';

export interface CommuneRow {
  readonly code: string;
  readonly nom: string;
  readonly type: string;
  readonly departement?: string;
  readonly collectivite?: string;
  readonly arrondissement?: string;
  readonly codesPostaux?: readonly string[];
  readonly population?: number;
  /** Of a commune that merged, and of a district of Paris, Lyon or Marseille: the commune that holds it. */
  readonly chefLieu?: string;
  readonly commune?: string;
  /** Those of the communes that merged into it. */
  readonly anciensCodes?: readonly string[];
}

export interface OfficialEpci {
  readonly code: string;
  readonly nom: string;
  readonly membres: readonly { readonly code: string }[];
}

type Codes = Map<string, string[]>;

interface NameTables {
  readonly names: Codes;
  readonly formerNames: Codes;
  readonly namedPlaces: Map<string, NamedPlace>;
}

interface CommuneTables extends NameTables {
  readonly communes: Map<string, Commune>;
  readonly postcodes: Codes;
  readonly shortNames: Codes;
  readonly epcis: Map<string, EpciRow>;
  readonly epts: Map<string, EpciRow>;
  readonly formerCodes: Map<string, string>;
  readonly communeEpcis: Map<string, string>;
}

export function communeTables(): CommuneTables {
  const rows = officialAreas<CommuneRow>('communes');
  const communes = new Map<string, Commune>();
  const postcodes: Codes = new Map();
  for (const row of rows.filter(isCurrent)) {
    communes.set(row.code, {
      code: row.code,
      name: row.nom,
      department: row.departement ?? row.collectivite ?? row.code.slice(0, 2),
      postcodes: row.codesPostaux ?? [],
      population: row.population ?? 0,
    });
    for (const postcode of row.codesPostaux ?? []) addOnce(postcodes, postcode, row.code);
  }
  const formerCodes = new Map<string, string>();
  for (const { code, anciensCodes = [] } of rows.filter(isCurrent))
    for (const former of anciensCodes) if (!communes.has(former)) formerCodes.set(former, code);
  return {
    communes,
    postcodes,
    epcis: groupRows('epci', communes),
    epts: groupRows('ept', communes),
    formerCodes,
    communeEpcis: communeEpcis(),
    shortNames: shortNames(communes),
    ...nameTables(rows, communes),
  };
}

/** The lists of groups have populations of another census, so those of their communes are added up. */
function groupRows(list: 'epci' | 'ept', communes: ReadonlyMap<string, Commune>): Map<string, EpciRow> {
  const groups = new Map<string, EpciRow>();
  for (const { code, nom, membres } of officialAreas<OfficialEpci>(list)) {
    const codes = membres.map((one) => one.code);
    const population = codes.reduce((sum, one) => sum + (communes.get(one)?.population ?? 0), 0);
    groups.set(code, [nom, population, codes.join(' ')]);
  }
  return groups;
}

export function isCurrent(row: CommuneRow): boolean {
  return row.type === 'commune-actuelle';
}

export function communeEpcis(): Map<string, string> {
  const epcis = new Map<string, string>();
  for (const { code, membres } of officialAreas<OfficialEpci>('epci'))
    for (const member of membres) epcis.set(member.code, code);
  return epcis;
}

function nameTables(rows: readonly CommuneRow[], communes: ReadonlyMap<string, Commune>): NameTables {
  const tables: NameTables = { names: new Map(), formerNames: new Map(), namedPlaces: new Map() };
  for (const row of rows) {
    const { departement, chefLieu, population = 0 } = row;
    const key = communeKey(row.nom);
    if (isCurrent(row)) addOnce(tables.names, key, row.code);
    if (chefLieu && communes.has(chefLieu)) addOnce(tables.formerNames, key, chefLieu);
    if (!departement) continue;
    const known = tables.namedPlaces.get(key);
    tables.namedPlaces.set(key, {
      departments: known ? [...new Set([...known.departments, departement])] : [departement],
      isWellKnown: population >= 3000 || (known?.isWellKnown ?? false),
    });
  }
  return tables;
}

function shortNames(communes: ReadonlyMap<string, Commune>): Codes {
  const byStart: Codes = new Map();
  for (const { code, name, population } of communes.values()) {
    if (population < largeTown) continue;
    const [start] =
      /^(?:sainte? \w+|(?!saint|grand|petit|chateau|trois)\w{3,})(?= )/.exec(placeKey(name)) ?? [];
    if (start) byStart.getOrInsert(start, []).push(code);
  }
  return byStart;
}

function addOnce(codes: Codes, key: string, code: string): void {
  if (!codes.get(key)?.includes(code)) codes.getOrInsert(key, []).push(code);
}
