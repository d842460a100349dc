// Where an earlier label is: in French departments, or in a city abroad.
import { departmentOf, readPlace } from '#register/public.ts';
import { type PlaceAbroad, readPlaceAbroad, readTerritories } from '../../model/territory.rules.ts';

export interface LabelPlace {
  readonly departments: readonly string[];
  readonly abroad?: PlaceAbroad | null | undefined;
}

export const noPlace: LabelPlace = { departments: [] };

const cityMax = 150;

/** Reads what a new candidature takes, and a town as lists write it. Null if the place is unknown or could be several. */
export function readLabelPlace(text: string, country = ''): LabelPlace | null {
  const typed = readPlaceAbroad(country ? `${text}, ${country}` : text);
  const { commune, abroad, remarks } = readPlace({ commune: text, country }, { isInternational: true });
  // In « San Francisco, CA », the code is a state's.
  if (typed && (abroad ?? typed).country === typed.country) return { departments: [], abroad: typed };
  if (abroad) {
    const { city } = abroad;
    return city && city.length <= cityMax ? { departments: [], abroad: { ...abroad, city } } : null;
  }
  if (remarks.some(({ code }) => code === 'COUNTRY_UNKNOWN' || code === 'CITY_AMBIGUOUS')) return null;
  if (text === '') return noPlace;
  const territories = readTerritories(text);
  if (!territories.ok) return commune && { departments: [departmentOf(commune.code)] };
  const communes = territories.value.flatMap((one) => one.communes);
  return { departments: [...new Set(communes.map(departmentOf))].sort() };
}

export function hasPlace({ departments, abroad }: LabelPlace): boolean {
  return departments.length > 0 || Boolean(abroad);
}
