import { setTimeZone } from '#kit/dates/instant.ts';
import type { SiteFrame, Visit } from '#kit/http/visit.ts';
import { emptyPaths, lastEmptyPaths, siteFrame, siteState } from '#site/public.ts';

/** Gives each request the identity, the menu and the time zone of the site it reads. */
export function createSiteIdentity(): (visit: Visit, showsMenu?: boolean) => Promise<SiteFrame> {
  return async (visit, showsMenu) => {
    // Without the database the screen fails too, and logs it; its error page still needs a frame.
    const state = await siteState(visit.ctx).catch(() => null);
    if (!state) return visit.site;
    setTimeZone(state.timeZone);
    const empty = showsMenu ? await emptyPaths(state, visit).catch(() => null) : null;
    return siteFrame(state, visit, empty ?? lastEmptyPaths(state, visit));
  };
}
