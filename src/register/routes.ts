import type { Route } from '#kit/http/route.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { companyFactsRoutes } from './actors/company-facts/routes.ts';
import { leadingOn, registerMergeRoutes } from './actors/duplicates/routes.ts';
import { figuresRoutes } from './actors/figures/routes.ts';
import { linksRoutes } from './actors/links/routes.ts';
import { logoRoutes } from './actors/logos/routes.ts';
import { registerMatchRoutes } from './actors/matching/routes.ts';
import { searchRoutes } from './actors/search/routes.ts';
import { registerLivingRoutes } from './actors/updates/routes.ts';
import { contactRoutes } from './community/contacts/routes.ts';
import { followingRoutes } from './community/following/routes.ts';
import { duesWarnings } from './community/memberships/merges.page.ts';
import { membershipRoutes } from './community/memberships/routes.ts';
import { subscriberRoutes } from './community/subscribers/routes.ts';
import type { FindCohorts } from './directory/directory/marks.rules.ts';
import { directoryRoutes } from './directory/directory/routes.ts';
import { downloadRoutes } from './directory/download/routes.ts';
import { inboxRoutes } from './directory/inbox/routes.ts';
import { layersOffer } from './directory/more-findings/layers.page.tsx';
import { listsOffer } from './directory/more-findings/lists.page.tsx';
import { perimeterOffer } from './directory/more-findings/perimeter.page.tsx';
import type { HistorySources } from './directory/panel/panel.page.tsx';
import { panelRoutes } from './directory/panel/routes.ts';
import { contactsAndOthers } from './directory/persons/list.page.tsx';
import { personRoutes } from './directory/persons/routes.ts';
import type { ProfileSection } from './directory/profile/profile.page.tsx';
import { profileRoutes } from './directory/profile/routes.ts';
import { shortlistRoutes } from './directory/shortlist/routes.ts';
import { checkOwner } from './directory/workspace/owner-guard.page.ts';
import { accessAsSent } from './for-companies/access/merge.page.ts';
import { accessRoutes } from './for-companies/access/routes.ts';
import { introductionRoutes } from './for-companies/introductions/routes.ts';
import { needRoutes } from './for-companies/needs/routes.ts';
import { leadingToOwnPage, skippingClaim } from './for-companies/own-page/public.page.tsx';
import { ownPageTeamRoutes } from './for-companies/own-page/routes.ts';
import { submissionRoutes } from './for-companies/submissions/routes.ts';
import { surveyRoutes } from './for-companies/survey/routes.ts';
import { discoveryRoutes } from './imports/discovery/routes.ts';
import { importsRoutes } from './imports/routes.ts';
import { benchmarkRoutes } from './observatory/benchmark/routes.ts';
import { chartsRoutes } from './observatory/charts/routes.ts';
import { allowingTiles } from './observatory/charts/tile-policy.page.ts';
import { dashboardsRoutes } from './observatory/dashboards/routes.ts';
import { findingRoutes } from './observatory/findings/routes.ts';
import { openDataRoutes } from './observatory/open-data/routes.ts';
import { reconciliationRoutes } from './observatory/reconciliation/routes.ts';
import { settingsRoutes } from './observatory/settings/routes.ts';
import type { FindRuleSets } from './team-table/columns/column.page.tsx';
import { columnRoutes } from './team-table/columns/routes.ts';
import { countingRoutes } from './team-table/counting/routes.ts';
import { editingRoutes } from './team-table/editing/routes.ts';
import { exposureRoutes } from './team-table/exposures/routes.ts';
import { savedViewsRoutes } from './team-table/saved-views/routes.ts';
import { changeNotice } from './team-table/table/history.page.tsx';
import { tableRoutes } from './team-table/table/routes.ts';

/** `online` is the register that matching may ask about legal units; null for none. `profileSections` are what higher modules add to an actor's page, and `historySources` to its history. */
export function registerRoutes(
  online: OnlineRegister | null,
  registrants: Parameters<typeof personRoutes>[0],
  profileSections: readonly ProfileSection[] = [],
  findRuleSets: FindRuleSets = async () => [],
  historySources: HistorySources = [],
  findCohorts: FindCohorts = async () => new Map(),
  findings: {
    readonly offers: Parameters<typeof findingRoutes>[0];
    readonly follow: Parameters<typeof perimeterOffer>[0];
  } = {
    offers: [],
    follow: async () => {},
  },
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
    ...findingRoutes([...findings.offers, layersOffer, perimeterOffer(findings.follow), listsOffer]),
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
