import { officialAreas } from '#kit/base/official-areas.ts';
import { communeKey } from '#sirene/public.ts';

export interface Commune {
  readonly code: string;
  readonly name: string;
  readonly department: string;
  readonly postcodes: readonly string[];
  readonly population: number;
}

interface Communes {
  readonly byCode: ReadonlyMap<string, Commune>;
  readonly byPostcode: ReadonlyMap<string, readonly Commune[]>;
  /** The old names of the communes that merged into another. */
  readonly formerNames: readonly Named[];
}

type Named = readonly [name: string, commune: Commune];

/** By `communeKey`. */
interface CommuneNames {
  readonly byKey: ReadonlyMap<string, readonly Commune[]>;
  readonly byFormerKey: ReadonlyMap<string, readonly Commune[]>;
}

interface Row {
  readonly code: string;
  readonly nom: string;
  readonly type: string;
  readonly departement?: string;
  readonly collectivite?: string;
  readonly codesPostaux?: readonly string[];
  readonly chefLieu?: string;
  readonly population?: number;
}

let read: Communes | null = null;

/** The communes of France as `@etalab/decoupage-administratif` gives them (INSEE's official geographic code). Read once. */
export function frenchCommunes(): Communes {
  read ??= readCommunes();
  return read;
}

function readCommunes(): Communes {
  const rows = officialAreas<Row>('communes');
  const byCode = new Map<string, Commune>();
  const byPostcode = new Map<string, Commune[]>();
  for (const row of rows) {
    if (row.type !== 'commune-actuelle') continue;
    const department = row.departement ?? row.collectivite ?? row.code.slice(0, 2);
    const commune = {
      code: row.code,
      name: row.nom,
      department,
      postcodes: row.codesPostaux ?? [],
      population: row.population ?? 0,
    };
    byCode.set(row.code, commune);
    for (const postcode of commune.postcodes) add(byPostcode, postcode, commune);
  }
  const formerNames: Named[] = [];
  for (const row of rows) {
    const now = byCode.get(row.chefLieu ?? '');
    if (now !== undefined) formerNames.push([row.nom, now]);
  }
  return { byCode, byPostcode, formerNames };
}

const indexed = new Map<string, CommuneNames>();
/** A list that names more departments than this is from all over France. */
const departmentsMax = 12;

/** The names of a department's communes, and perhaps of others; with `''`, of all, which take a few tenths of a second to index. */
export function communeNames(department: string): CommuneNames {
  const scope =
    indexed.has(department) || (!indexed.has('') && indexed.size < departmentsMax) ? department : '';
  const names = indexed.get(scope) ?? indexNames(scope);
  indexed.set(scope, names);
  return names;
}

function indexNames(department: string): CommuneNames {
  const { byCode, formerNames } = frenchCommunes();
  const isInside = (commune: Commune): boolean => department === '' || commune.department === department;
  const [byKey, byFormerKey] = [new Map<string, Commune[]>(), new Map<string, Commune[]>()];
  for (const commune of byCode.values()) if (isInside(commune)) add(byKey, communeKey(commune.name), commune);
  for (const [name, commune] of formerNames)
    if (isInside(commune)) add(byFormerKey, communeKey(name), commune);
  return { byKey, byFormerKey };
}

function add(map: Map<string, Commune[]>, key: string, commune: Commune): void {
  const known = map.get(key);
  if (known === undefined) map.set(key, [commune]);
  else if (!known.includes(commune)) known.push(commune);
}
