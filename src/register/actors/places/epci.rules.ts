import { PreparedMap } from '#kit/base/prepared-places.ts';
import { frenchCommunes } from './communes.rules.ts';

/** A group of communes with its own assembly (« établissement public de coopération intercommunale »). */
export interface Epci {
  readonly code: string;
  readonly name: string;
  readonly communes: readonly string[];
}

/** The codes of its communes are separated by spaces. */
export type EpciRow = readonly [name: string, population: number, communes: string];

/** As the package `@etalab/decoupage-administratif` gives them (INSEE, DGCL; Licence Ouverte). */
const rows = new PreparedMap<EpciRow>('epcis');
/** The « établissements publics territoriaux » into which Grand Paris is divided. */
const eptRows = new PreparedMap<EpciRow>('epts');
const communeEpcis = new PreparedMap<string>('communeEpcis');
const found = new Map<string, Epci>();

/** The name of a commune of today, or nothing: merged communes and mistyped codes have none. */
export function communeName(code: string): string | null {
  return frenchCommunes().byCode.get(code)?.name ?? null;
}

/** The EPCI that a commune belongs to; a few islands belong to none. */
export function epciOf(communeCode: string): Epci | null {
  return findEpci(communeEpcis.get(communeCode) ?? '');
}

/** By its SIREN. It may be a territory of Grand Paris. */
export function findEpci(code: string): Epci | null {
  const row = found.has(code) ? undefined : (rows.get(code) ?? eptRows.get(code));
  if (row) found.set(code, { code, name: row[0], communes: row[2].split(' ') });
  return found.get(code) ?? null;
}

/** Every EPCI of France, without its communes. */
export function everyEpci(): { code: string; name: string; population: number }[] {
  return [...rows.part('')].map(([code, [name, population]]) => ({ code, name, population }));
}

/** The territories of Grand Paris. Their communes' EPCI is Grand Paris itself. */
export function everyEpt(): { code: string; name: string }[] {
  return [...eptRows.part('')].map(([code, [name]]) => ({ code, name }));
}

/** The communes that a map of these ones shows: all those of their EPCIs, so that a filter never moves the frame. */
export function perimeterOf(communeCodes: readonly string[]): string[] {
  const codes = new Set(communeCodes);
  for (const code of communeCodes) for (const member of epciOf(code)?.communes ?? []) codes.add(member);
  return [...codes].sort();
}
