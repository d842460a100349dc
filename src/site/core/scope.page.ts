import { addressIn } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { mayEditSite, type SiteVerb } from './permissions.ts';
import { isRoot, siteState, territoryRead } from './site.queries.ts';

/**
 * Runs a screen with `ctx.territory` set to the owner of the site being read. On an instance that runs no territory, `/` and
 * its posts stay the instance's even after a first territory joins.
 */
export function inSite(screen: Screen): Screen {
  return async (visit) => {
    const { territory, ...instance } = visit.ctx;
    if (!territory) return screen(visit);
    const state = await siteState(visit.ctx);
    if (!territoryRead(state, visit))
      return screen({ ...visit, ctx: instance, href: (path) => addressIn(visit.lang, path) });
    const linked = { ...territory, main: isRoot(state, territory) && visit.address === visit.path };
    return screen({ ...visit, href: (path) => visit.href(scopedPath('territory', linked, path)) });
  };
}

/** Whether to show a link to an editing page: any of the person's mandates will do. */
export async function canEdit({ ctx, viewer }: Visit, verb: SiteVerb): Promise<boolean> {
  const state = await siteState(ctx);
  return eachMandate(viewer).some((one) => mayEditSite(one, verb, state, ctx.territory));
}

/** From an earlier address. Browsers must ask again, since the page or the post may take it back. */
export function movedTo(visit: Visit, path: string): Response {
  const headers = { location: visit.href(path) + visit.url.search, 'cache-control': 'no-cache' };
  return new Response(null, { status: 301, headers });
}
