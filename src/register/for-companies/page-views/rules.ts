import type { Lang } from '#kit/base/i18n.ts';

export interface CountedViews {
  readonly territoryId: string;
  /** YYYY-MM */
  readonly month: string;
  /** A profile is named by its slug, any other page by its path. */
  readonly page: { readonly slug: string } | { readonly path: string };
  readonly lang: Lang;
  readonly kind: 'view' | 'booklet' | 'in_booklet';
  readonly count: number;
}

/** Views by language, and booklets. Null in a month when the site counted nothing. */
export interface ViewTotals {
  readonly fr: number | null;
  readonly en: number | null;
  readonly booklets: number | null;
  /** Null for a page that is not a profile. */
  readonly introductions: number | null;
}

export interface MonthViews extends ViewTotals {
  readonly month: string;
}

export interface PageViews extends ViewTotals {
  readonly path: string;
  /** For a profile. */
  readonly name: string | null;
}
