// Which addresses of the site lead nowhere. The page's own handler is asked, so no feature states its rule twice.

import { unescape as decoded } from 'node:querystring';
import { cached } from '#journal/public.ts';
import { isOffered, outlivesArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { matchesRoute } from '#kit/context/public-pages.ts';
import { scopeKindOf, splitScope } from '#kit/context/scope.ts';
import { nobody, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Route } from '#kit/http/route.ts';
import { routeFinder } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { siteState } from '#site/public.ts';
import { type DispatchParts, dispatch } from './dispatch.ts';
import { publicPages } from './public-pages.ts';
import { routes } from './routes.ts';

export interface PageAsker {
  readonly dispatching: DispatchParts;
  visitAt(viewer: Viewer, path: string, params: Record<string, string>): Visit;
}

const findRoute = routeFinder(routes);
const largeKinds = publicPages.flatMap((one) => one.largeKinds ?? []);
const booklets = publicPages.flatMap((one) => one.booklets ?? []);

/** The routes of the pages that can be withdrawn, the longest first. A site's sections and fixed pages always open. */
const askedRoutes = publicPages
  .flatMap(({ kinds = [], largeKinds: large = [], details = [] }) => [
    ...[...kinds, ...large].flatMap((kind) => kind.routes).filter((path) => path.includes(':')),
    ...details,
  ])
  // Every footer links to this one.
  .filter((path) => path !== '/attestations')
  .sort((a, b) => b.length - a.length);

/** A file or a form opens if its record's page does. A personal link is never requested. */
function pageOf({ path, gate }: Route): Route | undefined {
  if (gate.kind !== 'public' || path.includes(':token')) return undefined;
  const page = booklets.find((one) => one.route === path)?.page ?? path.replace(/\.[a-z]+$/, '');
  const asked = askedRoutes.find((one) => `${page}/`.startsWith(`${one}/`));
  return routes.find((one) => one.method === 'GET' && one.path === asked);
}

async function askPage(ctx: Ctx, asker: PageAsker, reader: Viewer, address: string): Promise<boolean> {
  const { slug, path } = splitScope(address.replace(/(?<=.)\/$/, ''));
  const [route, found = {}] = findRoute(path);
  // These are served outside the routes.
  if (!route || path.includes('%00')) return !/^\/(assets|fond-de-carte|api)\//.test(path);
  if (!isOffered(await siteState(ctx), { path })) return !outlivesArea(path, new URLSearchParams());
  const kind = scopeKindOf(path);
  if (slug !== null && kind && !(await asker.dispatching.findScope(kind, slug))) return true;
  const page = pageOf(route);
  if (!page) return false;
  const values = new Map(Object.entries(found).map(([name, value]) => [name, String(value)]));
  const prefix = slug === null ? '' : address.split('/', 3).join('/');
  const pagePath = prefix + page.path.replace(/:(\w+)/g, (_, name) => values.get(name) ?? '');
  const params = Object.fromEntries([...values].map(([name, value]) => [name, decoded(value)]));
  const { status, body } = await dispatch(page, asker.visitAt(reader, pagePath, params), asker.dispatching);
  await body?.cancel();
  return [403, 404, 410].includes(status);
}

function keyOf(ctx: Ctx, _: PageAsker, reader: Viewer, asked: string | readonly string[]): string {
  return JSON.stringify([civilDay(ctx.now()), reader.mandates.map((one) => one.id), asked]);
}

const isClosed = cached({ key: keyOf, limit: 2048, load: askPage });

/** A text may link to hundreds of companies, whose pages are not drawn one by one. */
async function surelyOpen(asker: PageAsker, paths: readonly string[]): Promise<string[]> {
  const open: string[] = [];
  for (const { routes: own, openAmong } of largeKinds) {
    const asked = paths.filter((path) => own.some((route) => matchesRoute(route, splitScope(path).path)));
    if (openAmong && asked.length > 0)
      open.push(...(await openAmong(asker.visitAt(nobody, '/', {}).ctx, asked)));
  }
  return open;
}

/** Those of these paths at which this reader finds no page. One that asks them to sign in is open. */
export const closedPages = cached({
  key: keyOf,
  limit: 256,
  load: async (ctx: Ctx, asker: PageAsker, reader: Viewer, paths: readonly string[]): Promise<string[]> => {
    const open = await surelyOpen(asker, paths);
    const closed: string[] = [];
    for (const path of paths)
      if (!open.includes(path) && (await isClosed(ctx, asker, reader, path))) closed.push(path);
    return closed;
  },
});
