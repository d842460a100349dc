// What the groups of communes next to a territory would add to it, as its national lists count them.
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { type Epci, epciOf } from '#register/actors/places/epci.rules.ts';
import { communePoint, townsWithin } from '#register/actors/places/gazetteer.rules.ts';
import { boundsOf, kilometresBetween, padded } from '#register/actors/places/geometry.rules.ts';
import type { Benchmark, Comparison } from '#register/observatory/benchmark/comparison.rules.ts';
import { tallyOf, toDate } from '#register/observatory/benchmark/counts.rules.ts';

export interface Addition {
  readonly list: Benchmark;
  readonly companies: number;
  /** To date, or else in the list's last year. Null if the list gives no amount there. */
  readonly raised: { readonly period: string; readonly cents: number } | null;
}

export interface NearbyPlace extends Epci {
  /** Outside the territory. */
  readonly population: number;
  readonly additions: readonly Addition[];
}

/** Between the centres of two communes. Totem ships no boundaries. */
const nearKilometres = 7;
const placesOffered = 3;

function groupsAround(inside: ReadonlySet<string>): Set<Epci> {
  const centres = [...inside].flatMap((code) => communePoint(code) ?? []).map(({ centre }) => centre);
  const towns = centres.length > 0 ? townsWithin(padded(boundsOf(centres), nearKilometres)) : [];
  return new Set(
    towns
      .filter(({ code }) => !inside.has(code))
      .filter(({ centre }) => centres.some((own) => kilometresBetween(own, centre) <= nearKilometres))
      .flatMap(({ code }) => epciOf(code) ?? []),
  );
}

/** A company that also has a site in the territory is counted there already. */
function additionOf({ list, own }: Comparison, wider: ReadonlySet<string>): Addition {
  const { companies, raised } = tallyOf(list.counts, (code) => wider.has(code));
  const period = toDate in raised ? toDate : (Object.keys(raised).sort().at(-1) ?? '');
  const cents = (raised[period]?.cents ?? 0) - (own.tally.raised[period]?.cents ?? 0);
  return { list, companies: companies - own.tally.companies, raised: cents > 0 ? { period, cents } : null };
}

/** Those that add most first. Two lists are never added. */
export function nearbyPlaces(comparisons: readonly Comparison[]): NearbyPlace[] {
  const real = comparisons.filter(
    ({ places, list }) => places.length > 0 && list.counts.subject !== 'organisations',
  );
  const inside = new Set(real[0]?.places.flatMap(({ communes }) => communes));
  const most = ({ additions }: NearbyPlace): number => Math.max(...additions.map((one) => one.companies));
  return [...groupsAround(inside)]
    .map((group): NearbyPlace => {
      const added = new Set(group.communes).difference(inside);
      const wider = inside.union(added);
      return {
        ...group,
        population: [...added].reduce(
          (sum, code) => sum + (frenchCommunes().byCode.get(code)?.population ?? 0),
          0,
        ),
        additions: real.map((one) => additionOf(one, wider)).filter(({ companies }) => companies > 0),
      };
    })
    .filter(({ additions }) => additions.length > 0)
    .sort((a, b) => most(b) - most(a) || a.code.localeCompare(b.code))
    .slice(0, placesOffered);
}
