// The door that answers: calls, candidatures, their history and filed versions. Drafts have no door: only their team reads them.
export { assignInput, calibrateInput } from '#jury/public.ts';
export { labelListing } from './call/calls/listing.queries.ts';
export { type Call, findCall, listCalls } from './call/calls/queries.ts';
export { listAnnounced, openAnnouncements } from './candidature/campaign/queries.ts';
export { type DepositStub, listDeposits } from './candidature/candidatures/deposits.queries.ts';
export { candidatureHistory, type RecordedStep } from './candidature/candidatures/history.queries.ts';
export { presentSiteOf } from './candidature/candidatures/origin.queries.ts';
export {
  type Candidature,
  findCandidature,
  listCandidatures,
  type Standing,
} from './candidature/candidatures/queries.ts';
export { namedSubjects } from './candidature/candidatures/subjects.queries.ts';
export { listWaivers, type Waiver } from './candidature/candidatures/waivers.queries.ts';
export { isWriterPage } from './candidature/candidatures/writer-pages.rules.ts';
export { rejectedPledges } from './candidature/commitments/status.queries.ts';
export { papersSentTo, withheldSupporters } from './candidature/council-note/queries.ts';
export { leadersBlock } from './candidature/dossier/embeds/champions.queries.ts';
export { evidenceSlug } from './candidature/dossier/figures/queries.ts';
export { closingLabelDrafts } from './candidature/drafting/closing-drafts.queries.ts';
export { applicationStartPath } from './candidature/drafting/drafts.queries.ts';
export { isTerritoryPage, stepParameter } from './candidature/drafting/steps.rules.ts';
export { unclaimedTerritories } from './candidature/sign-up/queries.ts';
export { publicSlideNames } from './candidature/slides/queries.ts';
export { agendaCandidatures } from './candidature/team/council-request.queries.ts';
export { matchesOf, type ProposedTerritory, territoryKey } from './candidature/territories/names.rules.ts';
export { type Doubts, territoryDoubts } from './candidature/territories/proposals.rules.ts';
export { readTerritories } from './candidature/territories/queries.ts';
export {
  entryIds,
  hasCycle,
  historyPath,
  type LastingTerritory,
  lastYearAsPart,
  mergersOn,
  predecessorsOf,
  type Territories,
} from './candidature/territories/rules.ts';
export { examinerPermissions } from './core/permissions.ts';
export { type TerritoryCommitment, territoryCommitments } from './elsewhere/external/commitments.queries.ts';
export { currentApplication } from './elsewhere/external/current.queries.ts';
export { publishedLabelCalls } from './elsewhere/external/office-call.queries.ts';
export { labelCallsShape } from './elsewhere/external/office-call.rules.ts';
export { matchApplications } from './elsewhere/external/office-record.rules.ts';
export { type ExternalApplication, externalApplications } from './elsewhere/external/queries.ts';
export { type GrantedLabel, grantedLabels, grantHashes } from './examination/decisions/grants.queries.ts';
export { type LabelGrant, labelHolder } from './examination/decisions/grants.rules.ts';
export { type CallWinners, callWinners, type Winner } from './examination/decisions/winners/queries.ts';
export { type LabelStart, type LabelTarget, labelStarts } from './held/audits/starts.queries.ts';
export { ownSiteCommitments, sharedCommitments } from './held/follow-up/own-site.queries.ts';
export { paidPledges, withPayments } from './held/follow-up/payments.queries.ts';
export type { PublicCommitment } from './held/follow-up/public-commitment.rules.ts';
export { officeCommitments, publicCommitments } from './held/follow-up/public-commitments.queries.ts';
export { type ApplicantLabel, applicantLabels } from './held/network/applicants.queries.ts';
export { type PublicApplication, publicApplications } from './held/network/applications.queries.ts';
export { type ComparedCell, unlikeness } from './held/network/compare-territories.rules.ts';
export { type ComparedRow, compareLabels } from './held/network/comparison.queries.ts';
export {
  cachedLabelsOn,
  hasEnded,
  type LabelRow,
  labelsOn,
  listNetwork,
  type NetworkRow,
  openingDay,
} from './held/network/labels.queries.ts';
export { labelPlaces } from './held/network/places.queries.ts';
export { hasSuccessor, succeededLabels } from './held/network/succession.rules.ts';
export { labelOutcomes, sharedOutcome, sharedPlans } from './held/project/outcome/queries.ts';
export { sharedPlanShape } from './held/project/outcome/shared.rules.ts';
export { territoryReview } from './held/review/queries.ts';
export type { PlanReview } from './held/review/rules.ts';
export type { CallContent, CallCriterion, CallIndicator, SourceRef } from './model/call-content.rules.ts';
export type { Actor, CandidatureEvent, CandidatureState } from './model/candidature-states.rules.ts';
export { candidatureStates } from './model/candidature-states.rules.ts';
export { outcomes as commitmentOutcomes } from './model/commitment-standing.rules.ts';
export { directoryIndicators } from './model/definitions.rules.ts';
export type { HistoryItem } from './model/known-history.rules.ts';
export { isMember } from './model/label-on.rules.ts';
export { announcedEvents, type OfficeApplication } from './model/office-application.rules.ts';
export type { PlanOutcome } from './model/plan-outcome.rules.ts';
export { isSameCity, type PlaceAbroad, placeSaid, readPlaceAbroad } from './model/territory.rules.ts';
export type { CandidatureThread, ThreadFigure } from './overview/thread.queries.ts';
