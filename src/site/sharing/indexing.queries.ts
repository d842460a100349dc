import { memoize } from '#kit/base/memoize.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageKind } from '#kit/context/public-pages.ts';
import { splitScope } from '#kit/context/scope.ts';
import type { Route } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Live } from '#kit/live/live.ts';
import { entriesOf, kindsOf, visitor } from '../search/entries.queries.ts';

/** Whether this is a form, a tool or a page of a rehearsal. Search engines have no account. */
export async function isKeptFromIndex(route: Route, { ctx, path, site, viewer }: Visit): Promise<boolean> {
  const declared = site.publicPages ?? [];
  if (route.method !== 'GET' || route.gate.kind !== 'public') return false;
  if (declared.some((one) => one.notIndexed?.includes(route.path))) return true;
  if (viewer.personId !== null) return false;
  for (const kind of kindsOf(declared).filter((one) => one.hasRehearsals)) {
    const root = kind.routes.find((one) => `${route.path}/`.startsWith(`${one}/`));
    if (root) return isRehearsal(ctx, kind, path.split('/', root.split('/').length).join('/'));
  }
  return false;
}

const cacheOf = memoize((_live: Live) => createCache<ReadonlyMap<string, boolean>>(64));

/** A live meeting is drawn at each ballot, so its kind is read again only on another day, or for an unknown record. */
async function isRehearsal(ctx: Ctx, kind: PageKind, path: string): Promise<boolean> {
  const cache = cacheOf(ctx.live);
  const key = `${kind.routes} ${ctx.territory?.id}`;
  const reader = visitor(ctx);
  const load = async (): Promise<Map<string, boolean>> =>
    new Map(
      (await entriesOf(kind, reader)).map((one) => [splitScope(one.path).path, one.flag === 'rehearsal']),
    );
  if ((await cache.peek(key))?.has(path) === false) cache.delete(key);
  return (await cache.get(key, reader.today, load)).get(path) ?? false;
}
