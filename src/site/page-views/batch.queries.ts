import type { Ctx } from '#kit/context/ctx.ts';
import type { PublicPages } from '#kit/context/public-pages.ts';
import { type Scope, scopeKindOf, splitScope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type CountedViews, countsViews } from '#register/public.ts';
import { siteState, territoryRead } from '../core/site.queries.ts';
import { findEntry } from '../search/entries.queries.ts';
import type { PendingViews } from './counter.rules.ts';

const profileRoute = '/acteurs/:slug';

/** A page that belongs to no territory counts for the one whose site is at `/`. */
async function ownerOf(
  declared: readonly PublicPages[],
  ctx: Ctx,
  address: string,
  path: string,
): Promise<Scope | undefined> {
  const state = await siteState(ctx);
  if (scopeKindOf(path) !== 'territory') {
    const id = (await findEntry(declared, ctx, path))?.territoryId;
    return state.territories.find((one) => one.id === id) ?? state.root;
  }
  const { slug } = splitScope(address);
  const territory = state.territories.find((one) => (slug ? one.slug === slug : one.main));
  return territory && territoryRead(state, { ctx: { ...ctx, territory }, address });
}

async function rowsOf(
  declared: readonly PublicPages[],
  ctx: Ctx,
  pending: PendingViews,
): Promise<CountedViews[]> {
  const { address, params, query, lang, count, at } = pending;
  const booklet = declared.flatMap((one) => one.booklets ?? []).find((one) => one.route === pending.route);
  const route = booklet?.page ?? pending.route;
  // From the route, so that other spellings of an address add no row.
  const path = route.replace(/:(\w+)/g, (_, name: string) => params[name] ?? '').toLowerCase();
  const territory = await ownerOf(declared, ctx, address, path);
  const slugs =
    (await booklet?.companies?.(
      territory ? { ...ctx, territory } : ctx,
      params,
      new URLSearchParams(query),
    )) ?? [];
  const common = { month: civilDay(at).slice(0, 7), lang, count };
  // A delegation may have companies of several territories. Each is stored under its own only.
  const included = (await siteState(ctx)).territories.flatMap(({ id }) =>
    slugs.map((slug): CountedViews => ({ ...common, territoryId: id, page: { slug }, kind: 'in_booklet' })),
  );
  if (!territory) return included;
  const page = route === profileRoute ? { slug: params['slug'] ?? '' } : { path };
  return [{ ...common, territoryId: territory.id, page, kind: booklet ? 'booklet' : 'view' }, ...included];
}

/** What to store of a batch: nothing for a territory that has switched counting off. */
export async function rowsToStore(
  declared: readonly PublicPages[],
  ctx: Ctx,
  batch: readonly PendingViews[],
): Promise<CountedViews[]> {
  const rows: CountedViews[] = [];
  for (const pending of batch) rows.push(...(await rowsOf(declared, ctx, pending)));
  const ids = new Set(rows.map((row) => row.territoryId));
  for (const territory of (await siteState(ctx)).territories)
    if (ids.has(territory.id) && !(await countsViews({ ...ctx, territory }))) ids.delete(territory.id);
  return rows.filter((row) => ids.has(row.territoryId));
}
