import { fictitiousMark } from '#kit/formats/fictitious.ts';
import {
  type Actor,
  type CompanyFact,
  domains,
  type FactSource,
  type FactsByType,
  type Headline,
  type HeadlineType,
  headlineOf,
  isClosedOn,
  kinds,
  type Matches,
  type Need,
  openOffices,
  type SearchedItem,
  type StoredLogo,
} from '#register/public.ts';
import type { CohortMember } from '../core/cohort.rules.ts';
import { searchChampions } from './search.rules.ts';

/** A member of a cohort as the public may see it. The track that admitted it is left out: it would bound a confidential figure. */
export interface Champion {
  readonly actor: Actor;
  /** Without the mark of a fictitious company, which pages show as a badge. */
  readonly name: string;
  readonly fictitious: boolean;
  /** It left the directory: it has no profile, PDF or credential to link to. */
  readonly archived?: boolean;
  /** Its page, when another site lists it. It has no PDF or credential here. */
  readonly url?: string | undefined;
  readonly closed: boolean;
  readonly handPick?: CohortMember['handPick'];
  readonly logo: StoredLogo | undefined;
  readonly facts: FactsByType;
  readonly headlines: Readonly<Record<HeadlineType, Headline>>;
  readonly offices: readonly CompanyFact[];
  /** The codes of the countries of its open offices. */
  readonly countries: readonly string[];
  /** Today's public ones. */
  readonly needs: readonly Need[];
  readonly searched: SearchedItem;
}

/** `facts` must hold no confidential one. A search also finds it by `otherWords`: its former names, its public tags. */
export function championOf(
  actor: Actor,
  facts: FactsByType,
  logo: StoredLogo | undefined,
  day: string,
  otherWords: readonly string[] = [],
): Champion {
  const offices = openOffices(facts, day);
  const { name, otherNames, commune, summary } = actor;
  const investors = facts.round.flatMap((one) => one.parties.map((party) => party.name));
  const names = [
    kinds[actor.kind],
    ...actor.domains.map((code) => domains[code]),
    ...actor.subdomains.map((one) => one.name),
  ];
  const activity = [...names, summary].flatMap(({ fr, en }) => [fr, en]);
  return {
    actor,
    name: name.replace(fictitiousMark, '') || name,
    fictitious: fictitiousMark.test(name),
    closed: isClosedOn(actor.activeUntil, day),
    logo,
    facts,
    headlines: {
      round: headlineOf(facts, 'round', day),
      turnover: headlineOf(facts, 'turnover', day),
      headcount: headlineOf(facts, 'headcount', day),
    },
    offices,
    countries: [...new Set(offices.flatMap((one) => one.country ?? []))].sort(),
    needs: [],
    searched: {
      names: [name, ...otherNames],
      town: commune,
      sectors: actor.domains,
      texts: [...otherWords, ...activity, ...investors],
    },
  };
}

export const sorts = ['name', 'round', 'turnover', 'growth', 'headcount'] as const;
export type Sort = (typeof sorts)[number];

/** An empty text is no filter. */
export interface Filters {
  readonly q: string;
  readonly domain: string;
  readonly commune: string;
  /** Of an office. */
  readonly country: string;
  readonly need: string;
  readonly partnerCountry: string;
  readonly sort: Sort;
}

export function readFilters(query: URLSearchParams): Filters {
  const text = (name: string): string => (query.get(name) ?? '').replaceAll('\0', '').trim().slice(0, 100);
  const sort = sorts.find((one) => one === text('sort')) ?? 'name';
  return {
    q: text('q'),
    domain: text('domain'),
    commune: text('commune'),
    country: text('country'),
    need: text('need'),
    partnerCountry: text('partnerCountry'),
    sort,
  };
}

export function isFiltered({ q, domain, commune, country, need, partnerCountry }: Filters): boolean {
  return q + domain + commune + country + need + partnerCountry !== '';
}

/** Without a cohort, the address follows the latest one. */
export function addressWith(path: string, cohort: string | null, filters?: Filters): string {
  const pairs = Object.entries({ cohort: cohort ?? '', ...filters });
  const query = new URLSearchParams(
    pairs.filter(([name, value]) => value !== '' && `${name}=${value}` !== 'sort=name'),
  );
  return query.size === 0 ? path : `${path}?${query}`;
}

export function sheetPath(slug: string): string {
  return `/champions/entreprises/${slug}/fiche.pdf`;
}

export function matchesOf(
  champions: readonly Champion[],
  { q, domain, commune, country, need, partnerCountry }: Filters,
): Matches<Champion> {
  return searchChampions(
    champions,
    q,
    ({ actor, countries, needs }) =>
      (need === '' || needs.some((one) => one.kind === need)) &&
      (partnerCountry === '' || needs.some((one) => one.countries.includes(partnerCountry))) &&
      (domain === '' || [...actor.domains, ...actor.subdomains.map((one) => one.code)].includes(domain)) &&
      (commune === '' || actor.commune === commune) &&
      (country === '' || countries.includes(country)),
  );
}

/**
 * The full matches. Ties are by relevance, then in the order of `champions`, which is that of names. An unknown figure comes last, and
 * closed or archived companies after all others.
 */
export function filtered(champions: readonly Champion[], filters: Filters): Champion[] {
  const { sort } = filters;
  const kept = matchesOf(champions, filters).full;
  const byActivity = (a: Champion, b: Champion): number => Number(isInactive(a)) - Number(isInactive(b));
  if (sort === 'name') return kept.sort(byActivity);
  const size = ({ headlines }: Champion): number =>
    Number(
      (sort === 'growth' ? headlines.turnover.growth : headlines[sort].quantity) ?? -Number.MAX_SAFE_INTEGER,
    );
  return kept.sort((a, b) => byActivity(a, b) || size(b) - size(a));
}

function isInactive({ closed, archived = false }: Champion): boolean {
  return closed || archived;
}

export function sourcesOf(facts: readonly Pick<CompanyFact, 'source'>[]): FactSource[] {
  return [...new Map(facts.map((one) => [one.source.slug, one.source])).values()];
}

/** A text cut after a whole word. */
export function shortened(text: string, length: number): string {
  return text.length <= length
    ? text
    : `${text
        .slice(0, length)
        .replace(/[\s,;:.]+\S*$/, '')
        .toWellFormed()}…`;
}
