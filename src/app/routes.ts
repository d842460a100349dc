import { apiRoutes } from '#app/api/routes.ts';
import { callKinds } from '#app/call-kinds.ts';
import { companySources } from '#app/company-sources.ts';
import { historySources } from '#app/history-sources.ts';
import { withJobs } from '#app/job-routes.ts';
import { readableRecords } from '#app/journal-records.ts';
import { openDataFiles } from '#app/open-data/files.ts';
import { withPasskeys } from '#app/passkey-routes.ts';
import { webhookSources } from '#app/webhook-sources.ts';
import { homesOf } from '#app/workspace.ts';
import { showWaitingCounts } from '#app/workspace-menu.ts';
import { latestCohortTitles } from '#champions/cohorts/queries.ts';
import { ruleSetsUsing } from '#champions/public.ts';
import { championsRoutes } from '#champions/routes.ts';
import { championSection } from '#champions/showcase/membership.component.tsx';
import { showcaseRoutes } from '#champions/showcase/routes.ts';
import { championsOffer } from '#champions/starts/offer.page.tsx';
import { startRoutes } from '#champions/starts/routes.ts';
import { companyPage } from '#company/core/frame.component.tsx';
import { companyRoutes } from '#company/routes.ts';
import { councilRoutes } from '#council/routes.ts';
import { invitedEvents } from '#events/invitations/mailing.page.ts';
import { registrants } from '#events/public.ts';
import { eventRoutes } from '#events/routes.ts';
import { evidenceRoutes } from '#evidence/routes.ts';
import { grantSignUps } from '#funding/applicants/sign-up.actions.ts';
import { fundingHandover } from '#funding/applications/handover.queries.ts';
import { grantDeskKind } from '#funding/desk/kind.page.ts';
import { signUpLinksPath } from '#funding/model/paths.rules.ts';
import { whyVoteApprovesNothing } from '#funding/public.ts';
import { fundingRoutes } from '#funding/routes.ts';
import { callListRoutes } from '#intake/calls/routes.ts';
import { messageTemplates } from '#intake/letters/message-templates.actions.ts';
import { deskRoutes } from '#intake/routes.ts';
import { signUpRoutes } from '#intake/sign-up/routes.ts';
import { checkpointRoutes } from '#journal/checkpoints/routes.ts';
import { showJournal, showVerification } from '#journal/journal.page.tsx';
import { juryRoutesOf } from '#jury/routes.ts';
import { inArea } from '#kit/context/areas.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn } from '#kit/http/route-line.ts';
import { streamLive } from '#kit/http/stream.ts';
import type { Visit } from '#kit/http/visit.ts';
import { waitingCountsPath } from '#kit/http/workspace.ts';
import { showJob } from '#kit/jobs/job-page.tsx';
import { jobsPath } from '#kit/jobs/job-request.ts';
import { letterRequestRoutes } from '#label/candidature/campaign/routes.ts';
import { eyesOf } from '#label/candidature/candidatures/access.page.ts';
import { listCandidatures } from '#label/candidature/candidatures/queries.ts';
import { guarded } from '#label/candidature/candidatures/route-guards.page.ts';
import { withFirstStep } from '#label/candidature/drafting/frame.page.tsx';
import { labelSignUps } from '#label/candidature/sign-up/actions.ts';
import { draftsFollowPerimeter } from '#label/corrections/perimeter.page.ts';
import { labelHandover } from '#label/examination/examination/handover.actions.ts';
import { labelDeskKind } from '#label/overview/files-kind.page.ts';
import { candidatureThread } from '#label/overview/thread.page.ts';
import { agendaCandidatures, papersSentTo, publicSlideNames, withheldSupporters } from '#label/public.ts';
import { labelRoutes } from '#label/routes.ts';
import { networkSupport } from '#network/from-office/accelerator.page.tsx';
import { networkChampionsLink } from '#network/parts.tsx';
import { pinnedIssuers } from '#network/public.ts';
import { networkRoutes } from '#network/routes.ts';
import { showOpenData } from '#opendata/datasets.page.tsx';
import { acceleratorSection } from '#outreach/accelerators/section.component.tsx';
import { placeSignUps } from '#outreach/applications/sign-up.actions.ts';
import { tableMissionRoutes } from '#outreach/from-table/routes.ts';
import { outdatedTranslations } from '#outreach/missions/checks.page.tsx';
import { missionsForIntroductions } from '#outreach/missions/introductions.queries.ts';
import { latestMissionNames } from '#outreach/missions/latest.queries.ts';
import { missionSection } from '#outreach/parts.tsx';
import { placeDesk } from '#outreach/review/list.page.tsx';
import { placeRoutes } from '#outreach/review/routes.ts';
import { outreachRoutes } from '#outreach/routes.ts';
import { handoverRoutes } from '#people/handover/routes.ts';
import { readableNames } from '#people/mandates/names.page.ts';
import type { IdentityProvider } from '#people/oidc/provider.rules.ts';
import type { MailingSources } from '#people/outbox/mailing-state.page.ts';
import { mailingRoutes } from '#people/outbox/routes.ts';
import { peopleRoutes } from '#people/routes.ts';
import { webhookRoutes } from '#people/webhooks/routes.ts';
import { showSettings } from '#people/workspace/settings.page.tsx';
import { showWorkspace } from '#people/workspace/workspace.page.tsx';
import { credentialLink } from '#proof/credentials/card-link.component.tsx';
import { proofRoutes } from '#proof/routes.ts';
import { threadRoutes } from '#proof/thread/routes.ts';
import { closedAmong, membersAmong, privateAmong } from '#register/actors/core/closure.queries.ts';
import { readFirstNames } from '#register/community/contacts/first-names.queries.ts';
import { recordSentMail } from '#register/community/contacts/sent-mail.actions.ts';
import { filtersOnUnpaid } from '#register/community/contacts/sent-mail.rules.ts';
import { visitorGuidePath } from '#register/community/shortlist-links/rules.ts';
import { followUpRoutes } from '#register/directory/follow-ups/routes.ts';
import { translationRoutes } from '#register/directory/translations/routes.ts';
import { introductionPageRoutes } from '#register/for-companies/introductions/routes.ts';
import { joiningRoutes } from '#register/for-companies/joining/routes.ts';
import { ownLinkRoutes } from '#register/for-companies/link-proposals/routes.ts';
import { ownNeedRoutes } from '#register/for-companies/needs/routes.ts';
import { fillProfile } from '#register/for-companies/own-page/application.actions.ts';
import { ownPageRoutes } from '#register/for-companies/own-page/routes.ts';
import { registerRoutes, withActorChecks } from '#register/routes.ts';
import { completionRoutes } from '#register/team-table/completion/routes.ts';
import { addNamedActor } from '#register/team-table/editing/actions.ts';
import { listViewRoutes } from '#register/team-table/saved-views/routes.ts';
import { tableSelection } from '#register/team-table/table/bulk.page.tsx';
import { selectionTable } from '#register/team-table/table/list.page.tsx';
import { reportRoutes } from '#reports/routes.ts';
import { labelMeasures } from '#results/parts.tsx';
import { programmeLayout } from '#results/programme/programme.page.tsx';
import { resultRoutes } from '#results/routes.ts';
import { sireneRoutes } from '#sirene/directory/routes.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { showVisitorGuide, withGuides } from '#site/guides/guides.page.tsx';
import { siteNews } from '#site/news-mail/source.page.ts';
import { programmePageRoutes } from '#site/pages/routes.ts';
import { siteRoutes } from '#site/routes.ts';
import { storyRoutes } from './example-story/routes.ts';
import { juryCallKinds, otherMeetingKinds } from './jury-kinds.ts';
import { viewSiteRoute } from './visitor-view.ts';

/** A page whose drawing can be kept until the journal moves. */
const steady = { steady: true } as const;

/** The site map: method, path, who may come, screen. One line each; a snapshot test holds it. English addresses add /en. */
const fixedRoutes: readonly Route[] = [
  at('GET', '/en-direct', everybody(), streamLive),
  at('GET', `${jobsPath}/:id`, everybody(), showJob),
  at('GET', '/journal', everybody(), (visit) => showJournal(visit, readableNames, readableRecords)),
  at('GET', '/journal/verification', everybody(), showVerification),
  ...checkpointRoutes,
  ...evidenceRoutes,
  at('GET', '/mon-espace', signedIn(), withGuides(showWorkspace(homesOf))),
  ...followUpRoutes(showWorkspace(homesOf)),
  at('GET', waitingCountsPath, signedIn(), showWaitingCounts),
  at('GET', '/reglages', signedIn(), showSettings),
  ...webhookRoutes(webhookSources),
  ...siteRoutes,
  viewSiteRoute,
  at('GET', visitorGuidePath, everybody(), showVisitorGuide, steady),
  ...withActorChecks(companyRoutes(companySources, historySources)),
  ...ownPageRoutes(companyPage),
  ...translationRoutes([latestMissionNames, latestCohortTitles], outdatedTranslations),
  ...ownNeedRoutes(companyPage),
  ...ownLinkRoutes(companyPage),
  ...joiningRoutes(companyPage),
  ...introductionPageRoutes(companyPage, missionsForIntroductions),
  ...withActorChecks(championsRoutes),
  ...startRoutes(tableSelection),
  ...tableMissionRoutes(tableSelection),
  ...completionRoutes,
  ...showcaseRoutes(credentialLink, networkChampionsLink),
  ...callListRoutes(callKinds),
  ...labelRoutes,
  ...letterRequestRoutes(selectionTable),
  ...guarded(deskRoutes(labelDeskKind)),
  ...councilRoutes({
    dossiers: agendaCandidatures,
    papers: papersSentTo,
    publicNames: publicSlideNames,
    withheldNames: withheldSupporters,
    mayOpenSubject,
    recount: whyVoteApprovesNothing,
  }),
  ...sireneRoutes,
  at('GET', '/donnees', everybody(), showOpenData(openDataFiles), steady),
  ...apiRoutes,
  ...fundingRoutes,
  ...deskRoutes(grantDeskKind),
  ...juryRoutesOf(juryCallKinds, otherMeetingKinds),
  ...signUpRoutes([grantSignUps, labelSignUps, placeSignUps], [signUpLinksPath]),
  ...handoverRoutes([labelHandover, fundingHandover]),
  ...eventRoutes,
  ...outreachRoutes,
  ...placeRoutes(addNamedActor, fillProfile),
  ...deskRoutes(placeDesk),
  ...reportRoutes(labelMeasures),
  ...programmePageRoutes(programmeLayout),
  ...resultRoutes,
  ...proofRoutes(pinnedIssuers),
  ...networkRoutes,
  ...threadRoutes(candidatureThread),
  ...storyRoutes,
];

/** The whole site map, where `online` is whom the pages that offer it may ask about legal units; null: nobody. */
export function routesWith(
  online: OnlineRegister | null,
  provider: IdentityProvider | null = null,
): readonly Route[] {
  const declared = [
    ...fixedRoutes,
    ...peopleRoutes(provider),
    ...registerRoutes(
      online,
      registrants,
      [missionSection, inArea('champions', championSection), acceleratorSection(networkSupport)],
      ruleSetsUsing,
      historySources,
      latestCohortTitles,
      { offers: [championsOffer], follow: draftsFollowPerimeter },
    ),
  ];
  const withMailings = [...declared.map(withFirstStep), ...mailingRoutes(declared, mailingSources)];
  const all = withPasskeys([...withMailings, ...listViewRoutes(withMailings)]);
  const pages = new Set(all.flatMap((one) => (one.method === 'GET' ? [one.path] : [])));
  return bySpecificity(
    withJobs(all).map((one) => (one.method === 'POST' ? { ...one, hasPage: pages.has(one.path) } : one)),
  );
}

export const mailingSources: MailingSources = {
  recordMailing: recordSentMail,
  filtersOnUnpaid,
  closedAmong,
  privateAmong,
  membersAmong,
  firstNames: readFirstNames,
  templates: messageTemplates,
  events: invitedEvents,
  news: siteNews,
};

/** The first matching route answers: in each segment, a fixed word comes before a pattern, and a pattern before a parameter. */
function bySpecificity(all: readonly Route[]): Route[] {
  const rankOf = ({ path }: Route): string =>
    path.replace(/[^/]+/g, (segment) => (segment[0] !== ':' ? '0' : segment.includes('{') ? '1' : '2'));
  return all
    .map((route) => ({ route, rank: rankOf(route) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : Number(a.rank > b.rank)))
    .map(({ route }) => route);
}

/** The same where nothing goes out: the addresses are those of every instance. */
export const routes = routesWith(null);

async function mayOpenSubject({ ctx, viewer }: Visit, subject: string): Promise<boolean> {
  if (!subject.startsWith('label/candidature/')) return true;
  const known = await listCandidatures(ctx, eyesOf(viewer));
  return known.some(({ id }) => subject === `label/candidature/${id}`);
}
