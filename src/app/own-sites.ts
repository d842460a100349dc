// A territory that keeps its directory on its own site has neither public pages nor a directory's tools on this one.

import { isMethodPage } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { SourceWithCards } from '#kit/http/home-cards.ts';
import type { Route } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownNetworkPath, siteLink } from '#network/public.ts';
import { siteState } from '#site/public.ts';

const keptElsewhere = {
  fr: 'Ce territoire tient son annuaire sur son propre site.',
  en: 'This territory keeps its directory on its own site.',
};

const addsOrganisations = /^\/acteurs\/(nouveau|imports\/nouveau)$/;
const downloadPath = '/territoire/donnees';

/** Personal links, what was published here under its own address, and the sources that a dossier cites. */
function staysHere({ path }: Route): boolean {
  if (/:token|:secret|^\/sources/.test(path)) return true;
  return path.includes(':') && !/^\/(acteurs|integrer|vues)\b/.test(path);
}

function isClosed(route: Route, { ctx, viewer, address, path, url }: Visit): boolean {
  if (route.gate.kind !== 'public') return addsOrganisations.test(route.path);
  if (isMethodPage(path, url.searchParams)) return false;
  // Without a prefix, the other pages are also the programme's.
  if (staysHere(route) || (address === path && !/^\/(acteurs|territoire)\b/.test(path))) return false;
  return route.path === '/' || !viewer.mandates.some((one) => one.organisationId === ctx.territory?.id);
}

/** The route, or one that leads to the territory's own site. Its team still reads what it had entered here. */
export async function withOwnSite(route: Route, visit: Visit): Promise<Route> {
  const { ctx, path, lang, viewer } = visit;
  // Without the database the screen fails too, and logs it.
  const url = ctx.territory && (await siteState(ctx).catch(() => null))?.ownSites.get(ctx.territory.id);
  if (url === undefined || !isClosed(route, visit)) return route;
  const isTeam = viewer.acting?.organisationId === ctx.territory?.id;
  const there = url && siteLink(url, path.replace(/^\/$/, ''), lang) + visit.url.search;
  const location = there ?? (isTeam ? visit.href(ownNetworkPath) : null);
  const screen = (): Response => {
    if (location === null) throw new Stop('NOT_FOUND');
    if (route.method !== 'GET') throw new Stop('NOT_FOUND', keptElsewhere);
    return new Response(null, { status: 302, headers: { location } });
  };
  return { ...route, screen };
}

async function hasOwnSite(ctx: Ctx): Promise<boolean> {
  return ctx.territory !== undefined && (await siteState(ctx)).ownSites.has(ctx.territory.id);
}

/** For such a territory, leaves only the source's open tasks and the download of its data. */
export function forHosted(source: SourceWithCards): SourceWithCards {
  const { dependsOn, firstSteps, figures, summaries, cards, taskRows, happenings } = source;
  return {
    ...source,
    ...(dependsOn && { dependsOn: [...dependsOn, 'people/organisation'] }),
    tools: async (viewer, ctx) => {
      const tools = await source.tools(viewer, ctx);
      return (await hasOwnSite(ctx)) ? tools.filter((one) => one.path === downloadPath) : tools;
    },
    firstSteps: async (ctx, viewer) =>
      !firstSteps || (await hasOwnSite(ctx)) ? [] : firstSteps(ctx, viewer),
    figures: async (ctx, viewer) => (!figures || (await hasOwnSite(ctx)) ? [] : figures(ctx, viewer)),
    summaries: async (visit) => (!summaries || (await hasOwnSite(visit.ctx)) ? [] : summaries(visit)),
    cards: async (visit) => (!cards || (await hasOwnSite(visit.ctx)) ? [] : cards(visit)),
    taskRows: async (visit) => (!taskRows || (await hasOwnSite(visit.ctx)) ? [] : taskRows(visit)),
    happenings: async (ctx, viewer) =>
      !happenings || (await hasOwnSite(ctx)) ? [] : happenings(ctx, viewer),
  };
}
