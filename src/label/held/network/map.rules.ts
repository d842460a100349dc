import { departmentOf, everyEpci, findEpci } from '#register/public.ts';
import { foldName } from '#sirene/public.ts';

/** The group of communes that carries a candidature, as the official division of France tells it. */
export interface CarrierEpci {
  readonly code: string;
  readonly name: string;
  readonly communes: number;
  /** Population municipale (INSEE), of the year that the file was made for. */
  readonly population: number;
  readonly departments: readonly string[];
}

let byName: ReadonlyMap<string, Pick<CarrierEpci, 'code' | 'name' | 'population'>> | null = null;

/** The EPCI of this very name, or null: a name that only looks like one says nothing sure. */
export function carrierEpci(carrier: string): CarrierEpci | null {
  byName ??= new Map(everyEpci().map((one) => [foldName(one.name), one]));
  const epci = byName.get(foldName(carrier));
  if (!epci) return null;
  const { code, name, population } = epci;
  const communes = findEpci(code)?.communes ?? [];
  const departments = [...new Set(communes.map(departmentOf))].sort();
  return { code, name, communes: communes.length, population, departments };
}
