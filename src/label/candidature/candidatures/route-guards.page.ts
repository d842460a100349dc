import { conflictOfInterest } from '#kit/context/conflict.ts';
import { eachMandate, may, type Role, type Viewer } from '#kit/context/viewer.ts';
import type { Route } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate, withViewer } from '#kit/http/with-mandate.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { answersFor, type ChainStep } from '../../model/approval-chain.rules.ts';
import { isExternalSlug } from './external.queries.ts';
import {
  candidatureConflicts,
  isTeamRole,
  sessionConflicts,
  teamCandidatures,
  writesDossier,
} from './membership.queries.ts';
import { isWriterPage } from './writer-pages.rules.ts';

const programmeRoles: readonly Role[] = ['programme_office', 'deciding_authority', 'expert'];

/**
 * Applies the conflict-of-interest rule and the choice of mandate to every route about a candidature or a jury session, from its
 * path, so that a new route cannot forget them.
 */
export function guarded(routes: readonly Route[]): Route[] {
  return routes.map((route) => {
    const isShared =
      route.path.startsWith('/candidatures/:slug') ||
      (route.path.startsWith('/jury/') && route.gate.kind === 'signed-in');
    if (isShared) return { ...route, screen: sharedScreen(programmeOnly(route)) };
    return /^\/(instruction|decisions|jury|labels\/anterieurs)\b/.test(route.path)
      ? { ...route, screen: programmeScreen(route) }
      : route;
  });
}

/** The pages that an application to an external call has. Any other belongs to this instance's programme. */
const externalPages =
  /^\/candidatures\/:slug($|\/(externe|suivi|soutenir|soutien-personnel|image)\b|(\/depots\/:number)?(\/dossier(\.\w+|-complet\.pdf)?|\/images\/:image)?$|\/dossier\/(questions|images|blocs|couverture|questionnaire|chiffres|pieces|lettres|annonce|engagements|gouvernance|equipe|plan|notes|presentation|assemblee|deliberations|verification)\b)/;

function programmeOnly(route: Route): Route {
  if (externalPages.test(route.path) || isWriterPage(route.path) || !route.path.startsWith('/candidatures/'))
    return route;
  const screen: Screen = async (visit) => {
    if (await isExternalSlug(visit.ctx, visit.params['slug'] ?? '')) throw new Stop('NOT_FOUND');
    return route.screen(visit);
  };
  return { ...route, screen };
}

/** A page of the programme alone: refused to the team's members. */
function programmeScreen(route: Route): Screen {
  return async (visit) => {
    const {
      ctx,
      viewer,
      params: { slug, session },
    } = visit;
    const conflict =
      (slug && (await candidatureConflicts(ctx, viewer)).get(slug)) ||
      (session && (await sessionConflicts(ctx, viewer)).get(session));
    if (conflict) throw new Stop('FORBIDDEN', conflictOfInterest(conflict));
    return route.screen(withRole(visit, route, programmeRoles));
  };
}

/** A page that both sides open: a member of the team opens it as such, whatever else they hold. */
function sharedScreen(route: Route): Screen {
  return async (visit) => {
    const { ctx, viewer, params } = visit;
    const isOfProgramme = viewer.mandates.some((one) => programmeRoles.includes(one.role));
    if (!isOfProgramme && viewer.mandates.length < 2) return route.screen(visit);
    const own = (await teamCandidatures(ctx, viewer)).find((one) => one.slug === params['slug']);
    if (!own) return route.screen(withRole(visit, route, ['programme_office', 'deciding_authority']));
    const mandates = viewer.mandates.filter(
      (one) => one.organisationId === own.organisationId && writesDossier(one.role),
    );
    if (isOfProgramme && mandates.length === 0 && route.gate.kind !== 'public')
      throw new Stop('FORBIDDEN', conflictOfInterest(own.organisationName));
    const acting =
      mandates.find((one) => one.role === 'territory_lead') ??
      mandates.find((one) => isTeamRole(one.role)) ??
      mandates[0] ??
      null;
    return route.screen(withViewer(visit, { ...viewer, acting }));
  };
}

/** The visit under the first of these roles that the person holds and the route admits. */
function withRole(visit: Visit, { gate }: Route, roles: readonly Role[]): Visit {
  for (const role of roles) {
    const fits = (viewer: Viewer): boolean =>
      viewer.acting?.role === role && (gate.kind !== 'permission' || gate.admits(viewer));
    if (eachMandate(visit.viewer).some(fits)) return withMandate(visit, fits);
  }
  return visit;
}

/** The visit as the deciding authority, for a person who holds that mandate. */
export function asAuthority(visit: Visit): Visit {
  return withMandate(visit, (viewer) => may(viewer, officePermissions, 'decision.take'));
}

/** The visit under the mandate that this step of an approval chain waits for, if the person holds it. */
export function forStep(visit: Visit, step: ChainStep | null | undefined): Visit {
  return step ? withMandate(visit, ({ acting }) => answersFor(step, acting)) : visit;
}
