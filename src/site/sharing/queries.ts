import { isOffered, offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type Entry,
  inBoth,
  type PageAddress,
  type PageKind,
  type PublicPages,
} from '#kit/context/public-pages.ts';
import type { Scope } from '#kit/context/scope.ts';
import { hostedTerritories, sitePath, siteState } from '../core/site.queries.ts';
import { entriesOf, findEntry, kindsOf, largeKindsOf, visitor } from '../search/entries.queries.ts';
import { listedPages } from '../search/fixed-pages.queries.ts';

export interface PublicPaths {
  readonly total: number;
  range(from: number, count: number): Promise<PageAddress[]>;
}

interface Listing {
  readonly territory: Scope | undefined;
  readonly entries: readonly Entry[];
  readonly kind?: PageKind;
}

function onSite(ctx: Ctx, territory: Scope | undefined): Ctx {
  return territory ? { ...ctx, territory } : ctx;
}

/** The pages of every site, but for the large kinds. */
async function readListings(declared: readonly PublicPages[], ctx: Ctx): Promise<Listing[]> {
  const state = await siteState(ctx);
  const sites: (Scope | undefined)[] = [...(state.root ? [] : [undefined]), ...hostedTerritories(state)];
  const listings: Listing[] = sites.map((territory) => ({
    territory,
    entries: listedPages(declared, state, territory),
  }));
  for (const kind of kindsOf(declared))
    for (const territory of kind.isBySite ? sites : [undefined])
      listings.push({ territory, kind, entries: await entriesOf(kind, visitor(onSite(ctx, territory))) });
  return listings.map((listing) => ({
    ...listing,
    entries: offered(state, listing.entries).filter((entry) => entry.flag !== 'rehearsal'),
  }));
}

/** By full path, the last change of these pages and of those that list them. */
async function readDates(
  declared: readonly PublicPages[],
  listings: readonly Listing[],
  ctx: Ctx,
): Promise<Map<string, Date>> {
  const state = await siteState(ctx);
  const dates = new Map<string, Date>();
  const keepLatest = (site: Scope | undefined, { path, changedAt }: PageAddress): Date | undefined => {
    const fullPath = sitePath(state, site, path);
    const known = dates.get(fullPath);
    if (changedAt && (!known || changedAt > known)) dates.set(fullPath, changedAt);
    return dates.get(fullPath);
  };
  for (const { territory, kind, entries } of listings) {
    if (entries.length === 0) continue;
    for (const change of (await kind?.changes?.(onSite(ctx, territory))) ?? []) keepLatest(territory, change);
    for (const entry of entries) {
      const changedAt = keepLatest(territory, entry);
      const site = territory ?? state.territories.find((one) => one.id === entry.territoryId);
      for (const path of entry.listedOn ?? []) keepLatest(site, { path, changedAt });
    }
  }
  for (const kind of largeKindsOf(declared))
    for (const change of (await kind.changes?.(ctx)) ?? [])
      keepLatest(
        state.territories.find((one) => one.id === change.territoryId),
        change,
      );
  return dates;
}

/** The public pages of the instance. The large kinds come last, and are read a range at a time. */
export async function publicPaths(declared: readonly PublicPages[], ctx: Ctx): Promise<PublicPaths> {
  const state = await siteState(ctx);
  const territories = new Map(state.territories.map((one) => [one.id, one]));
  const listings = await readListings(declared, ctx);
  const paths = listings.flatMap(({ territory, entries }) =>
    entries.map(({ path }) => sitePath(state, territory, path)),
  );
  const listed = [...new Set(paths)];
  const large = await Promise.all(
    largeKindsOf(declared).map(async (kind) => ({ kind, size: await kind.count(ctx) })),
  );
  return {
    total: large.reduce((sum, { size }) => sum + size, listed.length),
    range: async (from, count) => {
      const dates = from < listed.length ? await readDates(declared, listings, ctx) : null;
      const pages: PageAddress[] = listed
        .slice(from, from + count)
        .map((path) => ({ path, changedAt: dates?.get(path) }));
      let before = listed.length;
      for (const { kind, size } of large) {
        for (const one of await kind.range(ctx, Math.max(0, from - before), count - pages.length))
          pages.push({ ...one, path: sitePath(state, territories.get(one.territoryId ?? ''), one.path) });
        before += size;
      }
      return pages;
    },
  };
}

export type PreviewSubject = Pick<Entry, 'title' | 'detail' | 'picture' | 'poster'>;

/** What the public page at this path is about; undefined for the home page and for any other path. */
export async function previewSubject(
  declared: readonly PublicPages[],
  ctx: Ctx,
  path: string,
): Promise<PreviewSubject | undefined> {
  const entry = path !== '/' && isOffered(ctx, { path }) && (await findEntry(declared, ctx, path));
  if (!entry) return undefined;
  const { title, detail, summary, picture, poster } = entry;
  return {
    title,
    picture,
    poster,
    detail: inBoth((lang) => [detail?.[lang], summary?.[lang]].filter(Boolean).join(' · ')),
  };
}
