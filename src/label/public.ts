// The door that answers: calls, candidatures, their history and filed versions. Drafts have no door: only their team reads them.
export { assignInput, calibrateInput } from '#jury/public.ts';
export { type LabelStart, type LabelTarget, labelStarts } from './audits/starts.queries.ts';
export { labelListing } from './calls/listing.queries.ts';
export { type Call, findCall, listCalls } from './calls/queries.ts';
export { openAnnouncements } from './campaign/queries.ts';
export { type DepositStub, listDeposits } from './candidatures/deposits.queries.ts';
export { candidatureHistory, type RecordedStep } from './candidatures/history.queries.ts';
export { presentSiteOf } from './candidatures/origin.queries.ts';
export {
  type Candidature,
  findCandidature,
  listCandidatures,
  type Standing,
} from './candidatures/queries.ts';
export { namedSubjects } from './candidatures/subjects.queries.ts';
export { listWaivers, type Waiver } from './candidatures/waivers.queries.ts';
export { isWriterPage } from './candidatures/writer-pages.rules.ts';
export { rejectedPledges } from './commitments/status.queries.ts';
export { examinerPermissions } from './core/permissions.ts';
export { papersSentTo, withheldSupporters } from './council-note/queries.ts';
export { publicSlideNames } from './council-note/slides/queries.ts';
export { type GrantedLabel, grantedLabels, grantHashes } from './decisions/grants.queries.ts';
export { type LabelGrant, labelHolder } from './decisions/grants.rules.ts';
export { type CallWinners, callWinners, type Winner } from './decisions/winners/queries.ts';
export { leadersBlock } from './dossier/embeds/champions.queries.ts';
export { evidenceSlug } from './dossier/figures/queries.ts';
export { closingLabelDrafts } from './drafting/closing-drafts.queries.ts';
export { firstApplication } from './drafting/drafts.queries.ts';
export { type TerritoryCommitment, territoryCommitments } from './external/commitments.queries.ts';
export { publishedLabelCalls } from './external/office-call.queries.ts';
export { labelCallsShape } from './external/office-call.rules.ts';
export { matchApplications } from './external/office-record.rules.ts';
export { type ExternalApplication, externalApplications } from './external/queries.ts';
export { ownSiteCommitments, sharedCommitments } from './follow-up/own-site.queries.ts';
export type { PublicCommitment } from './follow-up/public-commitment.rules.ts';
export { officeCommitments, publicCommitments } from './follow-up/public-commitments.queries.ts';
export type { CallContent, CallCriterion, CallIndicator, SourceRef } from './model/call-content.rules.ts';
export type { Actor, CandidatureEvent, CandidatureState } from './model/candidature-states.rules.ts';
export { candidatureStates } from './model/candidature-states.rules.ts';
export { outcomes as commitmentOutcomes } from './model/commitment-standing.rules.ts';
export { directoryIndicators } from './model/definitions.rules.ts';
export type { HistoryItem } from './model/known-history.rules.ts';
export { isMember } from './model/label-on.rules.ts';
export { announcedEvents, type OfficeApplication } from './model/office-application.rules.ts';
export { isSameCity, type PlaceAbroad, placeSaid, readPlaceAbroad } from './model/territory.rules.ts';
export { type ApplicantLabel, applicantLabels } from './network/applicants.queries.ts';
export { type PublicApplication, publicApplications } from './network/applications.queries.ts';
export { type ComparedCell, unlikeness } from './network/compare-territories.rules.ts';
export { type ComparedRow, compareLabels } from './network/comparison.queries.ts';
export {
  cachedLabelsOn,
  hasEnded,
  type LabelRow,
  labelsOn,
  listNetwork,
  type NetworkRow,
  openingDay,
} from './network/labels.queries.ts';
export { labelPlaces } from './network/places.queries.ts';
export { hasSuccessor, succeededLabels } from './network/succession.rules.ts';
export type { CandidatureThread, ThreadFigure } from './overview/thread.queries.ts';
export { unclaimedTerritories } from './sign-up/queries.ts';
export { agendaCandidatures } from './team/council-request.queries.ts';
export { matchesOf, type ProposedTerritory, territoryKey } from './territories/names.rules.ts';
export { type Doubts, territoryDoubts } from './territories/proposals.rules.ts';
export { readTerritories } from './territories/queries.ts';
export {
  entryIds,
  hasCycle,
  historyPath,
  type LastingTerritory,
  lastYearAsPart,
  mergersOn,
  predecessorsOf,
  type Territories,
} from './territories/rules.ts';
