// The companies that the network's other sites publish, in the form of this site's own.
import type { Said } from '#kit/base/i18n.ts';
import {
  type Actor,
  byProperty,
  type Company,
  codesOf,
  companyKinds,
  domains,
  type FactSource,
  factTypes,
  isYearly,
  lacksAmount,
  receivedFacts,
  type SharedFact,
  type SharedTotal,
  withReceivedTotal,
  type YearBracket,
} from '#register/public.ts';

type ByYear<Value = number> = Readonly<Record<string, Value>>;

/** A row of `champions.network_listing`. The network validated it when it read the site. */
export interface Listing {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly siren: string | null;
  readonly commune: string | null;
  readonly sectors: readonly string[];
  readonly closedIn: number | null;
  readonly jobs: ByYear;
  readonly jobBrackets: ByYear<{ readonly low: number; readonly high: number | null }> | null;
  readonly raised: ByYear;
  readonly pitch: Said<string | null> | null;
  /** Null from a site that runs an earlier release. */
  readonly details: {
    readonly kind: string;
    readonly communeCode: string | null;
    readonly foundedOn: string | null;
    readonly closedOn: string | null;
    readonly turnover: ByYear;
    readonly facts?: readonly SharedFact[];
    readonly totalRaised?: SharedTotal;
  } | null;
}

type WithBrackets = Company & { readonly brackets?: readonly YearBracket[] };

export interface NetworkCompany extends WithBrackets, Pick<Listing, 'commune' | 'pitch'> {
  /** Its page on its territory's site. */
  readonly url: string;
  readonly source: FactSource;
  /** Its site tells headcounts and funds raised alone, so a missing exit or debt says nothing. */
  readonly hasTotalsOnly: boolean;
}

function factsTold({ jobs, raised, details }: Listing, readOn: string): SharedFact[] {
  const amounts = (type: SharedFact['type'], byYear: ByYear): SharedFact[] =>
    Object.entries(byYear).map(([date, euroCents]) => ({ type, date, readOn, euroCents }));
  return [
    ...Object.entries(jobs)
      .filter(([, number]) => Number.isInteger(number))
      .map(([date, number]): SharedFact => ({ type: 'headcount', date, readOn, number })),
    ...amounts('turnover', details?.turnover ?? {}),
    ...(details?.facts ??
      amounts('round', raised).map((one): SharedFact => ({ ...one, kind: 'year_total' }))),
  ];
}

const domainCodes = codesOf(domains);

/** `source` is its site. No profile's slug has an underscore. */
export function networkCompany(listing: Listing, source: FactSource): NetworkCompany {
  const { id, name, siren, commune, pitch, closedIn, details } = listing;
  return {
    id,
    slug: `reseau_${siren ?? id}`,
    url: `${source.url}/acteurs/${listing.slug}`,
    name,
    siren,
    commune,
    pitch,
    source,
    kind: companyKinds.find((kind) => kind === details?.kind) ?? 'sme',
    communeCode: details?.communeCode ?? null,
    domains: domainCodes.filter((code) => listing.sectors.includes(code)),
    activeFrom: details?.foundedOn ?? null,
    activeUntil: details?.closedOn ?? (closedIn === null ? null : String(closedIn).padStart(4, '0')),
    facts: withReceivedTotal(
      receivedFacts(factsTold(listing, source.consulted), source),
      details?.totalRaised,
      source,
    ),
    brackets: Object.entries(listing.jobBrackets ?? {}).map(([year, { low, high }]) => ({
      year: Number(year),
      low,
      high: high ?? Infinity,
      source: source.title,
      confidential: false,
    })),
    hasTotalsOnly: details === null,
  };
}

/** `other` only gives what `main` lacks: a year's figure, or a whole type of fact. No round is counted twice. */
export function completedWith<Main extends WithBrackets>(main: Main, other: WithBrackets): Main {
  const facts = { ...main.facts };
  for (const type of codesOf(factTypes)) {
    const own = main.facts[type];
    const added = other.facts[type].filter(({ date }) =>
      isYearly(type) ? own.every((one) => one.date !== date) : own.length === 0,
    );
    if (added.length > 0) facts[type] = [...own, ...added].sort((a, b) => a.date.localeCompare(b.date));
  }
  return {
    ...main,
    facts,
    brackets: [...(main.brackets ?? []), ...(other.brackets ?? [])],
    communeCode: main.communeCode ?? other.communeCode,
    activeFrom: main.activeFrom ?? other.activeFrom,
  };
}

export const factCount = ({ facts }: Company): number =>
  Object.values(facts)
    .flat()
    .filter((one) => !lacksAmount(one)).length;

/** One company for each id: its most detailed listing, completed with the others. */
export function eachOnce(listings: readonly NetworkCompany[]): NetworkCompany[] {
  return [...Map.groupBy(listings, (one) => one.id).values()].map((own) =>
    own
      .sort((a, b) => Number(a.hasTotalsOnly) - Number(b.hasTotalsOnly) || factCount(b) - factCount(a))
      .reduce((main, other) => completedWith(main, other)),
  );
}

/** A company that is also listed on this site counts under its profile here. */
export function withNetworkCompanies(
  local: readonly Company[],
  others: readonly NetworkCompany[],
): readonly (Company | NetworkCompany)[] {
  if (others.length === 0) return local;
  const bySiren = new Map(others.map((one) => [one.siren, one]));
  const sirens = new Set(local.map((one) => one.siren));
  return [
    ...local.map((one) => {
      const other = one.siren && bySiren.get(one.siren);
      return other ? completedWith(one, other) : one;
    }),
    ...others.filter((one) => one.siren === null || !sirens.has(one.siren)),
  ];
}

/** For the cards that show a profile. */
export function asActor(company: NetworkCompany): Actor {
  const { slug, name, kind, siren, commune, communeCode, activeFrom, activeUntil, pitch, source } = company;
  return {
    ...byProperty(() => null),
    slug,
    name,
    kind,
    siren,
    commune,
    communeCode,
    activeFrom,
    activeUntil,
    source,
    domains: company.domains,
    summary: pitch ?? { fr: null, en: null },
    otherNames: [],
    sirenSource: null,
    layer: null,
    subdomains: [],
    mark: 'S',
    inclusion: [],
    relationCount: 0,
  };
}
