import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import {
  documentOf,
  indexDocuments,
  type Matches,
  type SearchedItem,
  searchItems,
} from '#register/public.ts';
import type { Champion, Member } from '../model/member.rules.ts';
import type { Entry } from '../model/summary.rules.ts';

export interface CompanyRow extends Entry {
  readonly memberId: string;
  readonly champion: Champion | null;
  readonly searched: string;
}

export interface Listed extends CompanyRow {
  readonly member: Member;
}

/** One company, with each territory that lists it. */
export interface Company {
  /** The listing that is shown: one with a logo, if there is one. */
  readonly main: Listed;
  readonly listings: readonly Listed[];
}

export function logoOf({ champion }: CompanyRow): string | null {
  const hash = champion?.logo?.hash;
  return hash ? `/reseau/logos/${hash}` : null;
}

/** In the order of the rows, without those of other members. Rows of companies that share a SIREN become one. */
export function companiesOf(rows: readonly CompanyRow[], members: readonly Member[]): Company[] {
  const byId = new Map(members.map((one) => [one.id, one]));
  const listed = rows.flatMap((row): Listed | [] => {
    const member = byId.get(row.memberId);
    return member ? { ...row, member } : [];
  });
  const groups = Map.groupBy(listed, (row) => (row.isCompany && row.siren) || `${row.memberId} ${row.slug}`);
  return [...groups.values()].flatMap((listings) => {
    const main = listings.find(logoOf) ?? listings[0];
    return main ? { main, listings } : [];
  });
}

/** A SIRET finds its company. It may be typed with spaces. */
export function searchedText(text: string): string {
  return /^(\d{9})(\d{5})?$/.exec(text.replace(/\s/g, ''))?.[1] ?? text;
}

export type SearchedRow = Pick<CompanyRow, 'name' | 'commune' | 'siren' | 'sectors' | 'summary' | 'champion'>;

/** An older release sends a summary only for its champions. */
export function summaryOf({ summary, champion }: SearchedRow): Said<string | null> {
  return summary ?? champion?.pitch ?? { fr: null, en: null };
}

/** One company, as these rows list it. */
export function searchedItem(rows: readonly SearchedRow[]): SearchedItem {
  return {
    names: rows.map((row) => row.name),
    town: rows.map((row) => row.commune).join(' '),
    sectors: [...new Set(rows.flatMap((row) => row.sectors))],
    texts: [...new Set(rows.flatMap((row) => [row.siren, summaryOf(row).fr, summaryOf(row).en]))],
  };
}

const indexOf = memoize((champions: readonly Company[]) =>
  indexDocuments(champions.map(({ listings }, at) => documentOf(searchedItem(listings), at))),
);

/** An empty text is no filter. */
export interface ChampionFilters {
  readonly q: string;
  readonly domain: string;
  /** A member's id. */
  readonly territory: string;
  readonly commune: string;
}

export function matching(
  champions: readonly Company[],
  { q, domain, territory, commune }: ChampionFilters,
): Matches<Company> {
  const isKept = ({ listings }: Company): boolean =>
    listings.some(
      (one) =>
        (domain === '' || one.sectors.includes(domain)) &&
        (territory === '' || one.memberId === territory) &&
        (commune === '' || one.commune === commune),
    );
  if (q === '') return { full: champions.filter(isKept), partial: [] };
  return searchItems(champions, indexOf(champions), searchedText(q), isKept);
}

/** Champions from as many territories as possible, those with a logo first. */
export function featured(champions: readonly Company[], count: number): Company[] {
  const hasLogo = ({ main }: Company): number => Number(logoOf(main) !== null);
  const byTerritory = Map.groupBy(
    champions.toSorted((a, b) => hasLogo(b) - hasLogo(a)),
    ({ main }) => main.memberId,
  );
  return [...byTerritory.values()]
    .flatMap((own) => own.slice(0, count).map((company, turn) => ({ company, turn })))
    .sort((a, b) => hasLogo(b.company) - hasLogo(a.company) || a.turn - b.turn)
    .slice(0, count)
    .map((one) => one.company);
}
