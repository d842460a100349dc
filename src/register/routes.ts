import type { Route } from '#kit/http/route.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { accessAsSent } from './access/merge.page.ts';
import { accessRoutes } from './access/routes.ts';
import { benchmarkRoutes } from './benchmark/routes.ts';
import { chartsRoutes } from './charts/routes.ts';
import { allowingTiles } from './charts/tile-policy.page.ts';
import type { FindRuleSets } from './columns/column.page.tsx';
import { columnRoutes } from './columns/routes.ts';
import { companyFactsRoutes } from './company-facts/routes.ts';
import { contactRoutes } from './contacts/routes.ts';
import { countingRoutes } from './counting/routes.ts';
import { dashboardsRoutes } from './dashboards/routes.ts';
import type { FindCohorts } from './directory/marks.rules.ts';
import { directoryRoutes } from './directory/routes.ts';
import { discoveryRoutes } from './discovery/routes.ts';
import { downloadRoutes } from './download/routes.ts';
import { leadingOn, registerMergeRoutes } from './duplicates/routes.ts';
import { editingRoutes } from './editing/routes.ts';
import { exposureRoutes } from './exposures/routes.ts';
import { figuresRoutes } from './figures/routes.ts';
import { findingRoutes } from './findings/routes.ts';
import { followingRoutes } from './following/routes.ts';
import { importsRoutes } from './imports/routes.ts';
import { inboxRoutes } from './inbox/routes.ts';
import { introductionRoutes } from './introductions/routes.ts';
import { linksRoutes } from './links/routes.ts';
import { logoRoutes } from './logos/routes.ts';
import { registerMatchRoutes } from './matching/routes.ts';
import { duesWarnings } from './memberships/merges.page.ts';
import { membershipRoutes } from './memberships/routes.ts';
import { needRoutes } from './needs/routes.ts';
import { openDataRoutes } from './open-data/routes.ts';
import { leadingToOwnPage, skippingClaim } from './own-page/public.page.tsx';
import { ownPageTeamRoutes } from './own-page/routes.ts';
import type { HistorySources } from './panel/panel.page.tsx';
import { panelRoutes } from './panel/routes.ts';
import { contactsAndOthers } from './persons/list.page.tsx';
import { personRoutes } from './persons/routes.ts';
import type { ProfileSection } from './profile/profile.page.tsx';
import { profileRoutes } from './profile/routes.ts';
import { reconciliationRoutes } from './reconciliation/routes.ts';
import { savedViewsRoutes } from './saved-views/routes.ts';
import { searchRoutes } from './search/routes.ts';
import { settingsRoutes } from './settings/routes.ts';
import { shortlistRoutes } from './shortlist/routes.ts';
import { submissionRoutes } from './submissions/routes.ts';
import { subscriberRoutes } from './subscribers/routes.ts';
import { surveyRoutes } from './survey/routes.ts';
import { changeNotice } from './table/history.page.tsx';
import { tableRoutes } from './table/routes.ts';
import { registerLivingRoutes } from './updates/routes.ts';
import { checkOwner } from './workspace/owner-guard.page.ts';

/** `online` is the register that matching may ask about legal units; null for none. `profileSections` are what higher modules add to an actor's page, and `historySources` to its history. */
export function registerRoutes(
  online: OnlineRegister | null,
  registrants: Parameters<typeof personRoutes>[0],
  profileSections: readonly ProfileSection[] = [],
  findRuleSets: FindRuleSets = async () => [],
  historySources: HistorySources = [],
  findCohorts: FindCohorts = async () => new Map(),
): Route[] {
  return withActorChecks([
    ...editingRoutes(changeNotice).map(leadingToOwnPage),
    ...ownPageTeamRoutes,
    ...settingsRoutes,
    ...columnRoutes(findRuleSets),
    ...figuresRoutes,
    ...companyFactsRoutes,
    ...openDataRoutes,
    ...dashboardsRoutes,
    ...findingRoutes,
    ...benchmarkRoutes,
    ...linksRoutes,
    ...importsRoutes,
    ...logoRoutes.map(leadingToOwnPage),
    ...downloadRoutes,
    ...contactRoutes,
    ...membershipRoutes,
    ...needRoutes,
    ...exposureRoutes,
    ...countingRoutes,
    ...surveyRoutes,
    ...accessRoutes,
    ...submissionRoutes,
    ...discoveryRoutes(online),
    ...introductionRoutes,
    ...shortlistRoutes(findCohorts),
    ...followingRoutes,
    ...subscriberRoutes,
    ...inboxRoutes(online),
    ...profileRoutes({ sections: profileSections, historySources }),
    ...panelRoutes(historySources, contactsAndOthers(registrants)),
    ...personRoutes(registrants),
    ...searchRoutes,
    ...directoryRoutes(findCohorts).map(allowingTiles),
    ...chartsRoutes,
    ...savedViewsRoutes,
    ...tableRoutes,
    ...registerMergeRoutes(duesWarnings, accessAsSent),
    ...registerLivingRoutes.map(skippingClaim),
    ...reconciliationRoutes,
    ...registerMatchRoutes(online),
  ]);
}

/** Routes under an actor's address follow its merges and check its territory, whichever module declares them. */
export function withActorChecks(routes: readonly Route[]): Route[] {
  return leadingOn(routes).map(checkOwner);
}
