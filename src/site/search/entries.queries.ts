import { journalState } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type Entry,
  type LargePageKind,
  matchesRoute,
  type PageKind,
  type PublicPages,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { splitScope } from '#kit/context/scope.ts';
import { nobody } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Live } from '#kit/live/live.ts';
import { sitePath, siteState } from '../core/site.queries.ts';
import { listedPages } from './fixed-pages.queries.ts';

export function kindsOf(declared: readonly PublicPages[]): PageKind[] {
  return declared.flatMap((one) => one.kinds ?? []);
}

export function largeKindsOf(declared: readonly PublicPages[]): LargePageKind[] {
  return declared.flatMap((one) => one.largeKinds ?? []);
}

/** Sitemaps and previews show what a visitor without an account sees, whoever asks for them. */
export function visitor(ctx: Ctx): SearchReader {
  return { ctx, viewer: nobody, today: civilDay(ctx.now()), publicUrl: null, writesPosts: false };
}

const cacheOf = memoize((_live: Live) => createCache<readonly Entry[]>(128));

/** The pages of this kind that the reader may open. */
export async function entriesOf(kind: PageKind, reader: SearchReader): Promise<readonly Entry[]> {
  if (kind.isReadEachTime) return readEntries(kind, reader);
  const { ctx, today } = reader;
  const key = `${kind.routes} ${kind.isBySite && ctx.territory?.id} ${ctx.areasOff}`;
  const version = `${(await journalState(ctx)).position.hash} ${today}`;
  return cacheOf(ctx.live).get(key, version, () => readEntries(kind, visitor(ctx)));
}

async function readEntries(kind: PageKind, reader: SearchReader): Promise<Entry[]> {
  const state = await siteState(reader.ctx);
  return (await kind.entries(reader)).map((entry) => {
    if (!entry.territoryId || entry.isFullPath) return entry;
    const owner = state.territories.find((one) => one.id === entry.territoryId);
    return { ...entry, path: sitePath(state, owner, entry.path), isFullPath: true };
  });
}

/** The public page at this path of the site, which has no territory's prefix. */
export async function findEntry(
  declared: readonly PublicPages[],
  ctx: Ctx,
  path: string,
): Promise<Entry | undefined> {
  const listed = listedPages(declared, await siteState(ctx), ctx.territory).find((one) => one.path === path);
  if (listed) return listed;
  const hasRoute = ({ routes }: Pick<PageKind, 'routes'>): boolean =>
    routes.some((route) => matchesRoute(route, path));
  const kind = kindsOf(declared).find(hasRoute);
  if (kind)
    return (await entriesOf(kind, visitor(ctx))).find(
      (one) => splitScope(one.path).path === path || one.formerPaths?.includes(path),
    );
  return largeKindsOf(declared).find(hasRoute)?.find(ctx, path);
}
