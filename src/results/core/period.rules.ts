import type { YearStatus } from '#network/public.ts';
export const programmePath = '/programme';
export const awardsPath = '/programme/aides';
export const ownResultsPath = '/territoire/resultats';

export const formats = ['pdf', 'csv', 'json'] as const;
export type Format = (typeof formats)[number];

export function labelResultsPath(slug: string): string {
  return `${programmePath}/territoires/${slug}`;
}

/** Results add up from the start to `day`: the end of the year, or today. */
export interface Period {
  readonly year: number;
  readonly day: string;
  readonly isCurrent: boolean;
  /** Of a past year, once its results are read. */
  readonly status?: YearStatus;
  /** As `?livres=` asked. */
  readonly books: 'reels' | 'repetition' | null;
}

export const earliestYear = 1990;

export function periodOf(
  today: string,
  year = Number(today.slice(0, 4)),
  books: Period['books'] = null,
): Period {
  const isCurrent = today <= `${year}-12-31`;
  return { year, day: isCurrent ? today : `${year}-12-31`, isCurrent, books };
}

/** Null when `annee` is no year, or one that has not begun. */
export function periodAsked(query: URLSearchParams, today: string): Period | null {
  const thisYear = today.slice(0, 4);
  const [year, books] = [query.get('annee') || thisYear, query.get('livres')];
  if (!/^\d{4}$/.test(year) || Number(year) < earliestYear || year > thisYear) return null;
  return periodOf(today, Number(year), books === 'reels' || books === 'repetition' ? books : null);
}

/** Another page of results, for the same year and books. */
export function inPeriod(path: string, period: Period, more: Readonly<Record<string, string>> = {}): string {
  const query = new URLSearchParams({
    ...(!period.isCurrent && { annee: String(period.year) }),
    ...(period.books && { livres: period.books }),
    ...more,
  });
  return query.size > 0 ? `${path}?${query}` : path;
}

/** The year of the earliest of these dates, or else the period's. */
export function firstYearOf(dates: readonly (string | null | undefined)[], { year }: Period): number {
  const first = dates.reduce(
    (least, date) => (date ? Math.min(least, Number(date.slice(0, 4))) : least),
    year,
  );
  return Math.max(first, earliestYear);
}
