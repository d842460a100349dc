import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import type { Route } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import { typedLinks } from '#kit/ui/rich-text/typed-href.ts';
import { linkWords } from './links.messages.ts';
import { followLinks } from './links.queries.ts';
import { addressesInMarkup, addressesInProse, followInMarkup } from './links.rules.ts';
import { canEdit } from './scope.page.ts';
import { siteState, territoryRead } from './site.queries.ts';

/** These tell the team themselves what is not public. */
const draftLists = ['/actualites', '/recherche'];

async function isTeam(visit: Visit): Promise<boolean> {
  if (visit.viewer.mandates.length === 0) return false;
  const own = {
    ...visit,
    ctx: { ...visit.ctx, territory: territoryRead(await siteState(visit.ctx), visit) },
  };
  return (await canEdit(own, 'page.edit')) || canEdit(own, 'labels.announce');
}

async function checkedMarkup(visit: Visit, markup: string): Promise<string> {
  const addresses = addressesInMarkup(markup);
  const typed = [...typedLinks(visit.request), ...addressesInProse(markup)];
  const follow = await followLinks(visit, addresses, { typed });
  if (addresses.every((address) => follow(address) === address)) return markup;
  // A member keeps the links to what only members can read.
  if (!(await isTeam(visit)))
    return followInMarkup(markup, await followLinks(visit, addresses, { typed, reader: visit.viewer }));
  return draftLists.includes(visit.path)
    ? markup
    : followInMarkup(markup, follow, linkWords.notPublic[visit.lang]);
}

/** Applies the rule of links to a finished page, so that it holds for every text, button and menu of any module. */
export async function checkLinks(visit: Visit, response: Response, route?: Route): Promise<Response> {
  const { status, headers } = response;
  const isWorkPage = visit.site.menu && route?.gate.kind !== 'public' && !route?.preview;
  const isPage = headers.get('content-type')?.startsWith('text/html') && !headers.has('content-encoding');
  // A server that is failing or overloaded is asked for nothing more.
  if (isWorkPage || !isPage || !response.body || status === 429 || status >= 500) return response;
  const markup = await response.text();
  // The sign-in and error pages are still served while the database is away.
  const body = await checkedMarkup(visit, markup).catch((error: unknown) => {
    if (error instanceof DatabaseUnavailable) return markup;
    throw error;
  });
  return new Response(body, { status, headers });
}
