import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { mergePermissions } from '../core/permissions.ts';
import type { AccessAsSent } from './forms.page.tsx';
import { showMergeWith } from './list.page.tsx';
import { type MergeWarnings, pairScreens } from './pair.page.tsx';
import { leadOn } from './redirect.page.tsx';

const merge = those(mergePermissions, 'actors.merge');

/** The addresses where the team says which profiles are one. */
export function registerMergeRoutes(warnings: MergeWarnings, accessAsSent: AccessAsSent): Route[] {
  const { show, postMerge, postVerdict } = pairScreens(warnings, accessAsSent);
  return [
    at('GET', '/acteurs/doublons/:a/:b', merge, show),
    at('POST', '/acteurs/doublons/:a/:b/fusion', merge, postMerge),
    at('POST', '/acteurs/doublons/:a/:b/decision', merge, postVerdict),
    at('GET', '/acteurs/:slug/fusion', merge, showMergeWith),
  ];
}

const profile = '/acteurs/:slug';
/** The page that undoes a merge is about the merged profile itself. */
const ofMerged = `${profile}/separation`;

/** These routes, those of one profile leading on to the one that stands for it once it was merged: one rule, whatever is added. */
export function leadingOn(routes: readonly Route[]): readonly Route[] {
  const looked = new Set(routes.filter((one) => one.method === 'GET').map((one) => one.path));
  return routes.map((route) =>
    isOfProfile(route.path) ? { ...route, screen: leadOn(route.screen, looked.has(route.path)) } : route,
  );
}

function isOfProfile(path: string): boolean {
  return path !== ofMerged && (path === profile || path.startsWith(`${profile}/`));
}
