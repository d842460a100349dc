import { PreparedMap } from '#kit/base/prepared-places.ts';
import { communeKey, departmentNames, foldDistrict, frenchTerritories } from '#sirene/public.ts';
import { frenchCommunes } from './communes.rules.ts';
import { communeName, everyEpci, everyEpt, findEpci } from './epci.rules.ts';

/** A place by its INSEE code: a department, a group of communes (EPCI) or a commune, with the communes it is made of. */
export interface Place {
  readonly code: string;
  readonly name: string;
  readonly kind: 'department' | 'epci' | 'commune';
  readonly communes: ReadonlySet<string>;
  /** Codes of the regions it lies in. */
  readonly regions: ReadonlySet<string>;
}

const places = new Map<string, Place>();

/** The place of this code today, or nothing: merged communes and mistyped codes have none. */
export function placeOf(code: string): Place | null {
  const own = foldDistrict(code);
  const territory = places.has(own) ? null : territoryOf(own);
  if (territory) {
    const { name, kind, communes } = territory;
    places.set(own, {
      code: own,
      name,
      kind,
      communes: new Set(communes),
      regions: new Set(communes.flatMap(regionOf)),
    });
  }
  return places.get(own) ?? null;
}

function regionOf(code: string): string[] {
  const commune = frenchCommunes().byCode.get(code);
  return commune ? [frenchTerritories().regionOfDepartment.get(commune.department) ?? ''] : [];
}

export type TerritoryKind = 'commune' | 'epci' | 'department';

/** A territory of INSEE's official geographic code, with the communes it is made of. */
export interface NamedTerritory {
  readonly kind: TerritoryKind;
  /** « 38185 », « 200040715 » (the SIREN of an EPCI) or « 38 ». */
  readonly code: string;
  readonly name: string;
  readonly communes: readonly string[];
}

/** A code always gives the same object. */
const territories = new Map<string, NamedTerritory>();
const formerCodes = new PreparedMap<string>('formerCodes');
let groupsByKey: ReadonlyMap<string, readonly Named[]> | null = null;

type Named = Pick<NamedTerritory, 'code' | 'name'>;

/** The territory of a code, or null. The code of a commune that merged gives the commune of today. */
export function findTerritory(code: string): NamedTerritory | null {
  const own = foldDistrict(code.toUpperCase());
  return territoryOf(own) ?? territoryOf(formerCodes.get(own) ?? '');
}

/** The territories that bear this name, accents and hyphens aside; several where a commune and its EPCI share one. */
export function territoriesNamed(name: string): readonly NamedTerritory[] {
  const key = communeKey(name);
  groupsByKey ??= Map.groupBy(everyGroup(), (one) => communeKey(one.name));
  return territoriesOf([...(frenchCommunes().byKey.get(key) ?? []), ...(groupsByKey.get(key) ?? [])]);
}

/** Every commune, EPCI and department. */
export function everyTerritory(): NamedTerritory[] {
  return territoriesOf([...frenchCommunes().byCode.values(), ...everyGroup()]);
}

function everyGroup(): Named[] {
  return [...everyEpci(), ...everyEpt(), ...[...departmentNames()].map(([code, name]) => ({ code, name }))];
}

function territoriesOf(named: readonly Named[]): NamedTerritory[] {
  return named.flatMap(({ code }) => territoryOf(code) ?? []);
}

function territoryOf(code: string): NamedTerritory | null {
  const territory = territories.get(code) ?? readTerritory(code);
  if (territory) territories.set(code, territory);
  return territory;
}

function readTerritory(code: string): NamedTerritory | null {
  const department = departmentNames().get(code);
  if (department !== undefined)
    return {
      kind: 'department',
      code,
      name: department,
      communes: [...frenchCommunes().byCode.part(code).keys()],
    };
  const epci = findEpci(code);
  if (epci) return { kind: 'epci', ...epci };
  const name = communeName(code);
  return name === null ? null : { kind: 'commune', code, name, communes: [code] };
}
