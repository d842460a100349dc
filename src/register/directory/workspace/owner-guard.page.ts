import { addressIn } from '#kit/base/i18n.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Route } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { addressedActor, viewOwner } from '#register/actors/core/territory.queries.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';

/** No actor can have this slug: it is the address of a page. */
const unknownSlug = 'suggestions';

function isTeamOf({ viewer }: Visit, territory: Scope | null | undefined): boolean {
  return !!territory && mayWithAny(viewer, registerPermissions, 'actor.edit', territory.id);
}

/**
 * Guards every route whose address names an actor or a saved view. When the record is another territory's, a public page
 * redirects to that territory's address, so that links made without a prefix keep working; anything else is not found.
 * For anybody but its team, a team-only actor's slug is replaced by an unknown one, so that each route gives its usual answer to those.
 */
export function checkOwner(route: Route): Route {
  const params = [...route.path.matchAll(/:(slug|a|b)\b/g)].map(([, name = '']) => name);
  if (params.length === 0 || !/^\/(acteurs|vues)\//.test(route.path)) return route;
  const isView = route.path.startsWith('/vues/');
  const screen: Screen = async (visit) => {
    // A public actor's public page shows the team the same links as it shows a visitor.
    let showsTeamOnly = route.gate.kind !== 'public' && isTeamOf(visit, visit.ctx.territory);
    const asked = { ...visit.params };
    for (const param of params) {
      const slug = (visit.params[param] ?? '').replace(/\.json$/, '');
      const { owner, isTeamOnly } = isView
        ? { owner: await viewOwner(visit.ctx, slug), isTeamOnly: false }
        : await addressedActor(visit, slug);
      if (isTeamOnly && !isTeamOf(visit, owner)) {
        asked[param] = (asked[param] ?? '').replace(slug, unknownSlug);
        continue;
      }
      showsTeamOnly ||= isTeamOnly;
      if (owner === null || owner.id === visit.ctx.territory?.id) continue;
      if (route.gate.kind !== 'public') throw new Stop('NOT_FOUND');
      const location = addressIn(visit.lang, scopedPath('territory', owner, visit.path)) + visit.url.search;
      return new Response(null, { status: 307, headers: { location, 'access-control-allow-origin': '*' } });
    }
    return route.screen({ ...visit, params: asked, ctx: showsTeamOnly ? teamReader(visit.ctx) : visit.ctx });
  };
  return { ...route, screen };
}
