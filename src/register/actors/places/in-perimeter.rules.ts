// Whether an organisation is inside a territory's perimeter.
import { recentResults } from '#kit/base/recent-results.ts';
import { foldDistrict } from '#sirene/public.ts';
import type { Counting } from '../core/counting.rules.ts';
import { isAbroad } from '../core/country.rules.ts';
import { frenchCommunes } from './communes.rules.ts';
import { findTerritory } from './territory-codes.rules.ts';

export interface CountedPerimeter {
  /** Of communes, EPCIs and departments, or of the country of a territory abroad. Empty without a perimeter. */
  readonly codes: readonly string[];
  readonly communes: ReadonlySet<string>;
}

const recentPerimeters = recentResults<CountedPerimeter>(128);

/** The same codes give the same object, so results can be memoized on it. */
export function perimeterOf(codes: readonly string[]): CountedPerimeter {
  return recentPerimeters(codes.join(' '), () => ({
    codes,
    communes: new Set(codes.flatMap((code) => findTerritory(code)?.communes ?? [])),
  }));
}

/** Zero for places that have no French commune. */
export function inhabitantsOf(codes: readonly string[]): number {
  const { byCode } = frenchCommunes();
  return [...perimeterOf(codes).communes].reduce((sum, code) => sum + (byCode.get(code)?.population ?? 0), 0);
}

export interface Located {
  readonly communeCode: string | null;
  readonly country?: string | null | undefined;
  readonly counting?: Counting | null | undefined;
}

/** By its address alone. Without a perimeter, every address is inside. */
export function townSide(
  { communeCode, country }: Located,
  { codes, communes }: CountedPerimeter,
): 'inside' | 'outside' | 'unknown' {
  if (codes.length === 0) return 'inside';
  if (communeCode !== null)
    return communes.has(communeCode) || communes.has(foldDistrict(communeCode)) ? 'inside' : 'outside';
  if (!country) return 'unknown';
  if (codes.includes(country)) return 'inside';
  return isAbroad(country) || communes.size === 0 ? 'outside' : 'unknown';
}

export type Absence = 'excluded' | 'outside' | 'unknown_town';

/** Why an organisation of any kind is not in the territory; null if it is. The team's choice comes before the address. */
export function absenceOf(organisation: Located, perimeter: CountedPerimeter): Absence | null {
  const { counting } = organisation;
  if (counting === 'no') return 'excluded';
  if (counting === 'whole' || counting === 'local_site') return null;
  const side = townSide(organisation, perimeter);
  if (side === 'outside') return side;
  return side === 'unknown' && counting === 'by_town' ? 'unknown_town' : null;
}
