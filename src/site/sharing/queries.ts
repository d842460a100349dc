import { isOffered, offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Entry, inBoth, type PageAddress, type PublicPages } from '#kit/context/public-pages.ts';
import type { Scope } from '#kit/context/scope.ts';
import { hostedTerritories, sitePath, siteState } from '../core/site.queries.ts';
import { entriesOf, findEntry, kindsOf, visitor } from '../search/entries.queries.ts';
import { listedPages } from '../search/fixed-pages.queries.ts';

export interface PublicPaths {
  readonly total: number;
  range(from: number, count: number): Promise<PageAddress[]>;
}

/** The pages of every site, but for the large kinds. */
async function listedAddresses(declared: readonly PublicPages[], ctx: Ctx): Promise<PageAddress[]> {
  const state = await siteState(ctx);
  const sites: (Scope | undefined)[] = [...(state.root ? [] : [undefined]), ...hostedTerritories(state)];
  const pages = new Map<string, PageAddress>();
  const add = (territory: Scope | undefined, entries: readonly Entry[]): void => {
    for (const entry of offered(state, entries)) {
      const path = sitePath(state, territory, entry.path);
      if (entry.flag !== 'rehearsal') pages.set(path, { path, changedAt: entry.changedAt });
    }
  };
  for (const territory of sites) add(territory, listedPages(declared, state, territory));
  for (const kind of kindsOf(declared))
    for (const territory of kind.isBySite ? sites : [undefined])
      add(territory, await entriesOf(kind, visitor(territory ? { ...ctx, territory } : ctx)));
  return [...pages.values()];
}

/** The public pages of the instance. The large kinds come last, and are read a range at a time. */
export async function publicPaths(declared: readonly PublicPages[], ctx: Ctx): Promise<PublicPaths> {
  const state = await siteState(ctx);
  const territories = new Map(state.territories.map((one) => [one.id, one]));
  const listed = await listedAddresses(declared, ctx);
  const large = await Promise.all(
    declared
      .flatMap((one) => one.largeKinds ?? [])
      .map(async (kind) => ({ kind, size: await kind.count(ctx) })),
  );
  return {
    total: large.reduce((sum, { size }) => sum + size, listed.length),
    range: async (from, count) => {
      const pages = listed.slice(from, from + count);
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

export type PreviewSubject = Pick<Entry, 'title' | 'detail' | 'picture'>;

/** What the public page at this path is about; undefined for the home page and for any other path. */
export async function previewSubject(
  declared: readonly PublicPages[],
  ctx: Ctx,
  path: string,
): Promise<PreviewSubject | undefined> {
  const entry = path !== '/' && isOffered(ctx, { path }) && (await findEntry(declared, ctx, path));
  if (!entry) return undefined;
  const { title, detail, summary, picture } = entry;
  return {
    title,
    picture,
    detail: inBoth((lang) => [detail?.[lang], summary?.[lang]].filter(Boolean).join(' · ')),
  };
}
