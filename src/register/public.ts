export { countryName } from '#kit/base/countries.ts';
export { plainText } from '#kit/base/text.ts';
export { readWebsite } from '#kit/base/web-address.ts';
export { isOrdered, meets } from '#kit/fields/condition.ts';
export type { CellValue } from '#kit/fields/field.ts';
export { nameKey } from '#sirene/public.ts';
export { type ActorProfile, findActor, findActors } from './actors/actors/actor.queries.ts';
export { kindOf, mainSector, sectorsOf, summaryIn } from './actors/actors/display.rules.ts';
export { askWhichName, nameSettler } from './actors/actors/doubtful-names.rules.ts';
export {
  type ActorFinder,
  actorFinder,
  namedActors,
  publicActorFinder,
  slugFinder,
} from './actors/actors/finder.queries.ts';
export { formerNames } from './actors/actors/former-names.queries.ts';
export { readSiren } from './actors/actors/identifier.rules.ts';
export {
  compareOrganisations,
  compareOrganisationsInTown,
  identityOfName,
  isSameOrganisation,
} from './actors/actors/identity.rules.ts';
export { actorNames, actorSirens, holderOf, survivorOf } from './actors/actors/lookup.queries.ts';
export { ActorIndex, slugInLink } from './actors/actors/name-index.rules.ts';
export { readPlace } from './actors/actors/read-place.rules.ts';
export { type SirenHolder, sharedSirenHolders } from './actors/actors/shared-sirens.queries.ts';
export {
  comparedSince,
  type Employer,
  type Headcount,
  headcountOn,
  type ListedEmployer,
} from './actors/change/headcounts.rules.ts';
export type { PublishedHeadcount, PublishedJobs } from './actors/change/published-jobs.rules.ts';
export { formerlyListed, publicEmployers } from './actors/change/queries.ts';
export {
  addLevels,
  type ChangeLine,
  type ChangePart,
  type ComparedCompany,
  changeLines,
  countedOnce,
  isExact,
  type Level,
  type Measured,
  type Split,
  splitOf,
  type Tally,
  tallyOf,
} from './actors/change/split.rules.ts';
export {
  changePartNames,
  levelCoverage,
  levelText,
  newlyListedText,
  percentDone,
  signedText,
  verdictText,
} from './actors/change/text.rules.ts';
export { hasTimeLeft, type Verdict, verdictOn } from './actors/change/verdict.rules.ts';
export {
  type Confidentiality,
  companiesWithPublicFacts,
  latestRounds,
  portraitFacts,
  publicBrackets,
  publicFacts,
  publicFactsEvenWithdrawn,
  readConfidentiality,
  selectableAmong,
  selectableCompanies,
  youngestCompanies,
} from './actors/company-facts/facts.queries.ts';
export type { Actor, ActorName, ActorRelation, FactSource, Mark } from './actors/core/actor.rules.ts';
export { cachedForActors } from './actors/core/cache.queries.ts';
export { registerChanges } from './actors/core/changes.queries.ts';
export { closedAmong } from './actors/core/closure.queries.ts';
export { closureWords, isClosedOn } from './actors/core/closure.rules.ts';
export { type Counting, countingChoices } from './actors/core/counting.rules.ts';
export { placeText } from './actors/core/country.rules.ts';
export { surveyLinkKind } from './actors/core/link-kinds.rules.ts';
export { directorySize, hasListed, listedRows } from './actors/core/listed.queries.ts';
export { registerPermissions } from './actors/core/permissions.ts';
export { byProperty } from './actors/core/plain-fields.rules.ts';
export { publicSource, sourceName } from './actors/core/source-name.rules.ts';
export {
  championPickPath,
  delegatePickPath,
  invitationPickPath,
  type TableSelection,
} from './actors/core/table-selection.rules.ts';
export { actorOwner } from './actors/core/territory.queries.ts';
export { unknownSizeKind } from './actors/core/unknown-size.rules.ts';
export {
  codesOf,
  type Domain,
  domains,
  type Kind,
  kinds,
  type Layer,
  layers,
  relationTypes,
} from './actors/core/vocabulary.rules.ts';
export { listDuplicates } from './actors/duplicates/pairs.queries.ts';
export { confidentialColumns } from './actors/fields/confidential-answers.queries.ts';
export { shippedField } from './actors/fields/describe.rules.ts';
export type { Field, StoredActor } from './actors/fields/field.rules.ts';
export { actorFields } from './actors/fields/queries.ts';
export type { YearBracket } from './actors/figures/data/bracket.rules.ts';
export { type FiguresById, publicFiguresById } from './actors/figures/data/cache.queries.ts';
export { noFacts } from './actors/figures/data/count-once.rules.ts';
export {
  type Company,
  type CompanyFact,
  companyKinds,
  type FactsByType,
  type FactType,
  factKinds,
  factTypes,
  isCompanyKind,
  isYearly,
  isYearTotal,
  lacksAmount,
} from './actors/figures/data/fact.rules.ts';
export { factText } from './actors/figures/data/fact-text.rules.ts';
export { type FactsWithWords, raisedToDate, raisedToDateCode } from './actors/figures/data/figures.rules.ts';
export { headcountIn, headcountText } from './actors/figures/data/headcount-choice.rules.ts';
export { latestHeadcount } from './actors/figures/data/latest-headcount.rules.ts';
export {
  receivedFacts,
  type SharedFact,
  type SharedTotal,
  sharedDateShape,
  sharedFactShape,
  sharedFacts,
  sharedTotal,
  sharedTotalShape,
  withReceivedTotal,
} from './actors/figures/data/shared-fact.rules.ts';
export type { Stage } from './actors/figures/data/stage.rules.ts';
export {
  aidNote,
  statedNote,
  statedTotalCaveat,
  statedWords,
} from './actors/figures/data/stated-total.rules.ts';
export {
  currentFact,
  isStale,
  latestFact,
  openOffices,
  totalOf,
  totalRaised,
} from './actors/figures/data/summary.rules.ts';
export { actorFigures, portraitFigures } from './actors/figures/figures.queries.ts';
export { coversEnough, isHeadline } from './actors/figures/headline.rules.ts';
export { totalledIndicators } from './actors/figures/indicators.queries.ts';
export { ageDetail, ageText, type LatestTotal, latestWords } from './actors/figures/latest.rules.ts';
export { isPartialTotal, lowerBoundWords } from './actors/figures/lower-bounds.rules.ts';
export {
  countStartups,
  type DirectoryMeasure,
  measuredActors,
  measureTerritory,
} from './actors/figures/measure.queries.ts';
export {
  countsAsCompany,
  isActiveOn,
  isBasedHere,
  jobsIn,
  type Measurable,
  measure,
  measuredDay,
  type Standing,
  standingOf,
} from './actors/figures/measure.rules.ts';
export { readStandings } from './actors/figures/standings.queries.ts';
export { territoryWords } from './actors/figures/territory-definitions.rules.ts';
export { perimeterName } from './actors/figures/territory-totals.rules.ts';
export {
  asMinimum,
  latestTotal,
  sumSaid,
  sumShort,
  sumText,
  widelyKnown,
} from './actors/figures/totals.rules.ts';
export { brochureLetterhead, withDefaultLogo } from './actors/logos/letterhead.queries.ts';
export { actorLogos, logoBytes } from './actors/logos/queries.ts';
export { logoPath, monogramOf, type StoredLogo } from './actors/logos/rules.ts';
export { figureSaid } from './actors/model/figure.rules.ts';
export { type ActorFilters, type ActorRequest, addressOf, everyActor } from './actors/model/filters.rules.ts';
export { periodSaid } from './actors/model/indicator.rules.ts';
export { localActors } from './actors/model/local-filter.rules.ts';
export { untilText } from './actors/needs/cells.rules.ts';
export {
  type Need,
  type NeedKind,
  needFilterLabels,
  needKinds,
  needLabels,
  needText,
  type StoredNeed,
} from './actors/needs/need.rules.ts';
export { publicPurchases } from './actors/needs/purchase.queries.ts';
export { type Purchase, purchaseText } from './actors/needs/purchase.rules.ts';
export { publicNeeds } from './actors/needs/queries.ts';
export { territoryAbroad } from './actors/places/abroad.queries.ts';
export type { PlaceAbroad } from './actors/places/abroad.rules.ts';
export { listBuildings } from './actors/places/buildings.queries.ts';
export { everyEpci, findEpci } from './actors/places/epci.rules.ts';
export { gazetteerCredit } from './actors/places/gazetteer.rules.ts';
export {
  type CountedPerimeter,
  inhabitantsOf,
  perimeterOf,
  townSide,
} from './actors/places/in-perimeter.rules.ts';
export { countedPerimeter, inPlaces } from './actors/places/local-rows.queries.ts';
export { cityName } from './actors/places/major-cities.rules.ts';
export { departmentOf, outlinesCredit } from './actors/places/outlines.rules.ts';
export { territoryPerimeter } from './actors/places/perimeter.queries.ts';
export {
  type PerimeterRefusal,
  parsePerimeter,
  perimeterHint,
  perimeterRefusals,
  perimeterText,
} from './actors/places/perimeter.rules.ts';
export {
  findTerritory,
  type NamedTerritory,
  type Place,
  placeOf,
  type TerritoryKind,
  territoriesNamed,
} from './actors/places/territory-codes.rules.ts';
export { pointAbroad } from './actors/places/world-cities.rules.ts';
export { searchDirectory } from './actors/search/directory-search.queries.ts';
export {
  needFilterNames,
  readFilterWords,
  sectorFilterNames,
  townFilterNames,
} from './actors/search/filter-words.rules.ts';
export { type ActorCounts, countActors } from './actors/search/filters.queries.ts';
export {
  documentOf,
  indexDocuments,
  type Matches,
  type SearchedItem,
  searchItems,
  searchRanks,
} from './actors/search/index/list-search.rules.ts';
export { hasMatch } from './actors/search/index/marks.rules.ts';
export { createSearchIndex, type SearchIndex } from './actors/search/index/search-index.rules.ts';
export { publicTags } from './actors/search/index/tags.queries.ts';
export { rootOf } from './actors/search/index/word-forms.rules.ts';
export { type SoughtTerm, soughtTerms } from './actors/search/index/wordings.rules.ts';
export {
  type ActorList,
  actorStages,
  listActors,
  listedActors,
  pageSize as actorsPerPage,
} from './actors/search/list.queries.ts';
export { isClaimConfirmed } from './actors/updates/claimants.queries.ts';
export { addressFaults } from './actors/updates/claims.rules.ts';
export { findClaim } from './actors/updates/corrections.queries.ts';
export {
  applicantsOf,
  companiesById,
  companiesOf,
  companiesOfApplicants,
  findCompany,
} from './community/companies/company.queries.ts';
export {
  type CompanyItem,
  type CompanyReader,
  type CompanySource,
  type CompanyVisit,
  companyHomePath,
  companyParameter,
  companyPath,
  companyPermissions,
  type ListedCompany,
  type MailedSource,
  type OwnCompany,
} from './community/companies/company.rules.ts';
export { companyAddressees, readPeople } from './community/companies/people.queries.ts';
export { type CompanyPerson, personName } from './community/companies/people.rules.ts';
export { type PresentCompany, presentCompanies } from './community/companies/present.queries.ts';
export {
  applyingCompany,
  companyVisit,
  companyVisits,
  type OwnDetails,
  ownDetails,
} from './community/companies/reader.queries.ts';
export { representativeOf } from './community/companies/representative.queries.ts';
export { accessRequestsOf, findLinkHolder, type LinkHolder } from './community/companies/requests.queries.ts';
export { joinPath } from './community/companies/settings.rules.ts';
export { companySiret, registrationCountry, siretFacts } from './community/companies/siret.queries.ts';
export { subscribedAmong } from './community/contacts/subscribed.queries.ts';
export { isMemberAddress } from './community/memberships/member-address.queries.ts';
export { membershipFields, membershipYear } from './community/memberships/queries.ts';
export { namedCompanies } from './community/shortlist-links/companies.queries.ts';
export { readShortlist } from './community/shortlist-links/queries.ts';
export { bookletPath, companiesIn, shortlistPath, withCompanies } from './community/shortlist-links/rules.ts';
export { countSubscribers, isSubscriber } from './community/subscribers/counts.queries.ts';
export { readRemovedConsents, territoriesTakingSubscribers } from './community/subscribers/queries.ts';
export type { SubscriberValues } from './community/subscribers/rules.ts';
export {
  consentWording,
  subscribePath,
  subscribersSubject,
  subscribeTopic,
} from './community/subscribers/rules.ts';
export { mainTown } from './directory/case/town.queries.ts';
export { type BlockChoice, type DirectoryBlock, findingPrefix } from './directory/data-blocks/rules.ts';
export type { FindCohorts } from './directory/directory/marks.rules.ts';
export {
  askedEntries,
  type HistoryEntry,
  type HistorySubject,
  withOlderEntries,
} from './directory/panel/history.rules.ts';
export { withoutConsentAmong } from './directory/persons/list.queries.ts';
export type { Registrants } from './directory/persons/queries.ts';
export {
  growthOf,
  growthText,
  type Headline,
  type HeadlineType,
  headlineOf,
  headlineText,
  headlineTypes,
  headlineWords,
  quantityOf,
  quantityText,
  type YearTotal,
  yearText,
  yearTotals,
} from './directory/profile/company-figures.rules.ts';
export { actorEntry } from './directory/profile/entry.rules.ts';
export { yearChart } from './directory/profile/year-chart.rules.ts';
export { someLackAccess } from './for-companies/access/offer.queries.ts';
export {
  acceptedIntroductions,
  introductionYear,
  missionIntroductions,
} from './for-companies/introductions/funnel.queries.ts';
export {
  type FindMissions,
  requestPath as introductionRequestPath,
} from './for-companies/introductions/rules.ts';
export { countMeetingVisitors } from './for-companies/introductions/shows.queries.ts';
export { changedAnswers, companyTexts, missingAnswers } from './for-companies/own-page/answers.queries.ts';
export {
  type LinkedApplication,
  type ProfileOffer,
  readProfileOffer,
} from './for-companies/own-page/application.queries.ts';
export { readOwnAdditions } from './for-companies/own-page/queries.ts';
export type { OwnCorrection } from './for-companies/own-page/rules.ts';
export { countsViews, viewsByMonth, viewsByPage } from './for-companies/page-views/queries.ts';
export type { CountedViews } from './for-companies/page-views/rules.ts';
export { campaignPath, surveysPath } from './for-companies/survey/campaign.rules.ts';
export { openSurveysOf } from './for-companies/survey/company.queries.ts';
export { readCampaigns } from './for-companies/survey/queries.ts';
export type { Campaign } from './for-companies/survey/questions.rules.ts';
export { type SurveyResults, surveyResults } from './for-companies/survey/results.queries.ts';
export { languageOf } from './imports/proposals/summaries.rules.ts';
export { franceLayout } from './observatory/charts/france.rules.ts';
export { type DirectoryRow, publicDirectory } from './observatory/dashboards/directory.queries.ts';
export { hasPublicRounds, periodRounds } from './observatory/dashboards/funding.queries.ts';
export { fundingOf } from './observatory/dashboards/funding.rules.ts';
export { keyTotals } from './observatory/dashboards/key-totals.queries.ts';
export { readObservatory } from './observatory/dashboards/observatory/queries.ts';
export { observatoryPath } from './observatory/dashboards/observatory/rules.ts';
export { unrecordedOutcomes } from './observatory/dashboards/observatory/unrecorded.queries.ts';
export { countedCompaniesPath, territoryTotalPath } from './observatory/dashboards/request.rules.ts';
export { publicSupportLinks } from './observatory/dashboards/support-links.queries.ts';
export { listedTerms, localTerms } from './observatory/dashboards/terms.queries.ts';
export { figureTotals, latestTotals } from './observatory/dashboards/totals.queries.ts';
export {
  foundingDates,
  type RegisterTotal,
  type RegisterYear,
  registerYear,
} from './observatory/dashboards/year.queries.ts';
export { findingsPath, publicFindingPath } from './observatory/findings/kept.rules.ts';
export {
  type Audience,
  type Finding,
  inBoth,
  isWeakness,
  type ShownFinding,
  sentenceOf,
} from './observatory/findings/model/finding.rules.ts';
export {
  datedSource,
  findingBlock,
  itemsOf as findingItems,
  noteText,
  remarkText,
} from './observatory/findings/model/shown.rules.ts';
export { directoryChain } from './observatory/findings/proposals.queries.ts';
export { keptFinding, keptFindings, keptSectors } from './observatory/findings/queries.ts';
export { abroadRefusals, abroadWords, readTerritoryAbroad } from './observatory/settings/abroad.rules.ts';
export { otherPlaces, readPresentations } from './team-table/completion/queries.ts';
export { completionAddress, type PresentationGap, presentationGaps } from './team-table/completion/rules.ts';
export { columnValues } from './team-table/table/values/queries.ts';
