// What a feature says about its public pages, in its `public-pages.ts`: see README.md.

import type { Lang, Said } from '../base/i18n.ts';
import type { PartialDate } from '../dates/partial-date.ts';
import type { ActionContext } from './action-context.ts';
import type { InArea } from './areas.ts';
import type { Ctx } from './ctx.ts';

/** The kinds of search result, in the order shown; also the values of `?type=`. */
export const resultKinds = [
  'acteurs',
  'evenements',
  'actualites',
  'pages',
  'appels',
  'deliberations',
  'aides',
] as const;
export type ResultKind = (typeof resultKinds)[number];

/** A page, as the sitemap, the search and a link preview describe it. */
export interface Entry extends InArea {
  readonly path: string;
  /** Earlier paths that still open it. */
  readonly formerPaths?: readonly string[];
  /** The path has its own territory's prefix, and takes none from the site that is searched. */
  readonly isFullPath?: boolean;
  /** Whose it is, for a kind that is not read by site. */
  readonly territoryId?: string | null | undefined;
  /** An open call or a coming event: it comes before the other results. */
  readonly isCurrent?: boolean;
  readonly title: Said;
  /** Shown under the title. */
  readonly detail?: Said | undefined;
  /** Follows the detail; the French one where there is no translation. */
  readonly summary?: Said | undefined;
  /** Searched too. It holds only what the page shows to whoever may open it. */
  readonly text?: string;
  /** Its first line that matches is shown, when the detail does not match. */
  readonly body?: Said;
  readonly date?: PartialDate | null;
  /** The sitemap's `lastmod`: its last change that a visitor can see. */
  readonly changedAt?: Date | null | undefined;
  /** The pages of its site that list it. Each takes the latest date of what it lists. */
  readonly listedOn?: readonly string[];
  /** The hash of a stored image, for its preview. */
  readonly picture?: string | undefined;
  /** Its preview is in the site's colour, with this tag, and its picture is a photograph that may be cropped. */
  readonly poster?: { readonly tag: string } | undefined;
  readonly flag?: 'restricted' | 'rehearsal' | 'closed' | 'cancelled' | null;
}

export interface SearchReader extends ActionContext {
  /** Whether they write this site's posts, and so see the unpublished ones. */
  readonly writesPosts: boolean;
}

/** Records that each have a page. The feature's own queries decide what a reader may see. */
export interface PageKind {
  readonly routes: readonly string[];
  readonly foundAs: ResultKind;
  /** Read for each site, with `ctx.territory`; otherwise once for the instance. */
  readonly isBySite?: true;
  /** Its entries depend on the reader or on the hour. Those of other kinds are read as a visitor, and cached. */
  readonly isReadEachTime?: true;
  /** A rehearsal's page, and those below it, are not indexed. */
  readonly hasRehearsals?: true;
  entries(reader: SearchReader): Promise<readonly Entry[]>;
  /** Dates that need a query of their own, which only the sitemap runs. A path takes its latest; one that is not listed is ignored. */
  changes?(ctx: Ctx): Promise<readonly PageAddress[]>;
  /** Why its pages have no `lastmod`. */
  readonly undatedBecause?: string;
}

export type PageAddress = Pick<Entry, 'path' | 'territoryId' | 'changedAt'>;

/** Records that are too many to list at once, and have their own search index. */
export interface LargePageKind {
  readonly routes: readonly string[];
  /** These two cover the whole instance. */
  count(ctx: Ctx): Promise<number>;
  range(ctx: Ctx, offset: number, limit: number): Promise<readonly PageAddress[]>;
  /** The `lastmod` of the pages that list them, in the whole instance. */
  changes?(ctx: Ctx): Promise<readonly PageAddress[]>;
  find(ctx: Ctx, path: string): Promise<Entry | undefined>;
  /** Those of these paths that a visitor can open, in one read. The check of links asks the others' pages. */
  readonly openAmong?: (ctx: Ctx, paths: readonly string[]) => Promise<string[]>;
  /** With `search`, it alone gives the results of this kind. */
  readonly foundAs?: ResultKind;
  search?(reader: SearchReader, asked: PageSearch): Promise<{ total: number; entries: Entry[] }>;
}

export interface PageSearch {
  /** Empty for every record, the latest first. */
  readonly query: string;
  /** Asks for those that hold only some of the words. */
  readonly isPartial?: boolean;
  readonly offset: number;
  readonly limit: number;
}

/** A page without a parameter that is not in the site's menu. */
export interface FixedPage {
  readonly path: string;
  readonly title: Said;
  /** Shown under the title, and searched. */
  readonly detail?: Said;
  /** It is listed on the sites that have this section. */
  readonly section: string;
}

/** A PDF that presents companies. Its downloads are counted. */
export interface Booklet {
  readonly route: string;
  /** The route of the page that offers it, with the same parameters. */
  readonly page: string;
  /** The slugs of its companies, if it has several. */
  companies?(ctx: Ctx, params: Readonly<Record<string, string>>, query: URLSearchParams): Promise<string[]>;
}

export interface PublicPages {
  readonly booklets?: readonly Booklet[];
  readonly kinds?: readonly PageKind[];
  readonly largeKinds?: readonly LargePageKind[];
  readonly fixed?: readonly FixedPage[];
  /** Routes that add detail to a listed page. They may be indexed, and are reached from it. */
  readonly details?: readonly string[];
  /** Routes of forms, tools and redirections. */
  readonly notIndexed?: readonly string[];
}

/** One text in each language. */
export function inBoth(text: (lang: Lang) => string): Said {
  return { fr: text('fr'), en: text('en') };
}

export function rehearsalFlag(standing: string): 'rehearsal' | null {
  return standing === 'rehearsal' ? 'rehearsal' : null;
}

export function matchesRoute(route: string, path: string): boolean {
  const [wanted, given] = [route.split('/'), path.replace(/\?.*/s, '').split('/')];
  return wanted.length === given.length && wanted.every((part, at) => part[0] === ':' || part === given[at]);
}
