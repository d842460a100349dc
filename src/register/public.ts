export { countryName } from '#kit/base/countries.ts';
export { plainText } from '#kit/base/text.ts';
export { readWebsite } from '#kit/base/web-address.ts';
export { isOrdered, meets } from '#kit/fields/condition.ts';
export type { CellValue } from '#kit/fields/field.ts';
export { nameKey } from '#sirene/public.ts';
export { someLackAccess } from './access/offer.queries.ts';
export { type ActorProfile, findActor, findActors } from './actors/actor.queries.ts';
export { kindOf, sectorsOf, summaryIn } from './actors/display.rules.ts';
export { askWhichName, nameSettler } from './actors/doubtful-names.rules.ts';
export {
  type ActorFinder,
  actorFinder,
  namedActors,
  publicActorFinder,
  slugFinder,
} from './actors/finder.queries.ts';
export { formerNames } from './actors/former-names.queries.ts';
export { readSiren } from './actors/identifier.rules.ts';
export {
  compareOrganisations,
  compareOrganisationsInTown,
  identityOfName,
  isSameOrganisation,
} from './actors/identity.rules.ts';
export { actorNames, actorSirens, holderOf, survivorOf } from './actors/lookup.queries.ts';
export { ActorIndex, slugInLink } from './actors/name-index.rules.ts';
export { readPlace } from './actors/read-place.rules.ts';
export { type SirenHolder, sharedSirenHolders } from './actors/shared-sirens.queries.ts';
export { mainTown } from './case/town.queries.ts';
export {
  comparedSince,
  type Employer,
  type Headcount,
  headcountOn,
  type ListedEmployer,
} from './change/headcounts.rules.ts';
export type { PublishedHeadcount, PublishedJobs } from './change/published-jobs.rules.ts';
export { formerlyListed, publicEmployers } from './change/queries.ts';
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
} from './change/split.rules.ts';
export {
  changePartNames,
  levelCoverage,
  levelText,
  newlyListedText,
  percentDone,
  signedText,
  verdictText,
} from './change/text.rules.ts';
export { hasTimeLeft, type Verdict, verdictOn } from './change/verdict.rules.ts';
export { franceLayout } from './charts/france.rules.ts';
export {
  applicantsOf,
  companiesById,
  companiesOf,
  companiesOfApplicants,
  findCompany,
} from './companies/company.queries.ts';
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
} from './companies/company.rules.ts';
export { companyAddressees, readPeople } from './companies/people.queries.ts';
export { type CompanyPerson, personName } from './companies/people.rules.ts';
export { type PresentCompany, presentCompanies } from './companies/present.queries.ts';
export {
  applyingCompany,
  companyVisit,
  companyVisits,
  type OwnDetails,
  ownDetails,
} from './companies/reader.queries.ts';
export { representativeOf } from './companies/representative.queries.ts';
export { accessRequestsOf, findLinkHolder, type LinkHolder } from './companies/requests.queries.ts';
export { joinPath } from './companies/settings.rules.ts';
export { companySiret, registrationCountry, siretFacts } from './companies/siret.queries.ts';
export {
  type Confidentiality,
  companiesWithPublicFacts,
  portraitFacts,
  publicBrackets,
  publicFacts,
  publicFactsEvenWithdrawn,
  readConfidentiality,
  selectableAmong,
  selectableCompanies,
  youngestCompanies,
} from './company-facts/facts.queries.ts';
export { otherPlaces, readPresentations } from './completion/queries.ts';
export { completionAddress, type PresentationGap, presentationGaps } from './completion/rules.ts';
export { subscribedAmong } from './contacts/subscribed.queries.ts';
export type { Actor, ActorName, ActorRelation, FactSource, Mark } from './core/actor.rules.ts';
export { cachedForActors } from './core/cache.queries.ts';
export { closedAmong } from './core/closure.queries.ts';
export { closureWords, isClosedOn } from './core/closure.rules.ts';
export { type Counting, countingChoices } from './core/counting.rules.ts';
export { placeText } from './core/country.rules.ts';
export { surveyLinkKind } from './core/link-kinds.rules.ts';
export { directorySize, hasListed, listedRows } from './core/listed.queries.ts';
export { registerPermissions } from './core/permissions.ts';
export { byProperty } from './core/plain-fields.rules.ts';
export { publicSource, sourceName } from './core/source-name.rules.ts';
export {
  championPickPath,
  delegatePickPath,
  invitationPickPath,
  type TableSelection,
} from './core/table-selection.rules.ts';
export { actorOwner } from './core/territory.queries.ts';
export { unknownSizeKind } from './core/unknown-size.rules.ts';
export {
  codesOf,
  type Domain,
  domains,
  type Kind,
  kinds,
  type Layer,
  layers,
  relationTypes,
} from './core/vocabulary.rules.ts';
export { type DirectoryRow, publicDirectory } from './dashboards/directory.queries.ts';
export { hasPublicRounds, periodRounds } from './dashboards/funding.queries.ts';
export { fundingOf } from './dashboards/funding.rules.ts';
export { keyTotals } from './dashboards/key-totals.queries.ts';
export { readObservatory } from './dashboards/observatory/queries.ts';
export { observatoryPath } from './dashboards/observatory/rules.ts';
export { countedCompaniesPath, territoryTotalPath } from './dashboards/request.rules.ts';
export { publicSupportLinks } from './dashboards/support-links.queries.ts';
export { listedTerms, localTerms } from './dashboards/terms.queries.ts';
export { figureTotals, latestTotals } from './dashboards/totals.queries.ts';
export {
  foundingDates,
  type RegisterTotal,
  type RegisterYear,
  registerYear,
} from './dashboards/year.queries.ts';
export { type BlockChoice, type DirectoryBlock, findingPrefix } from './data-blocks/rules.ts';
export type { FindCohorts } from './directory/marks.rules.ts';
export { listDuplicates } from './duplicates/pairs.queries.ts';
export { confidentialColumns } from './fields/confidential-answers.queries.ts';
export { shippedField } from './fields/describe.rules.ts';
export type { Field, StoredActor } from './fields/field.rules.ts';
export { actorFields } from './fields/queries.ts';
export type { YearBracket } from './figure-data/bracket.rules.ts';
export { noFacts } from './figure-data/count-once.rules.ts';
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
} from './figure-data/fact.rules.ts';
export { factText } from './figure-data/fact-text.rules.ts';
export { type FactsWithWords, raisedToDate, raisedToDateCode } from './figure-data/figures.rules.ts';
export { headcountIn, headcountText } from './figure-data/headcount-choice.rules.ts';
export { latestHeadcount } from './figure-data/latest-headcount.rules.ts';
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
} from './figure-data/shared-fact.rules.ts';
export type { Stage } from './figure-data/stage.rules.ts';
export {
  currentFact,
  isStale,
  latestFact,
  openOffices,
  totalOf,
  totalRaised,
} from './figure-data/summary.rules.ts';
export { actorFigures, portraitFigures } from './figures/figures.queries.ts';
export { coversEnough, isHeadline } from './figures/headline.rules.ts';
export { totalledIndicators } from './figures/indicators.queries.ts';
export { ageDetail, ageText, type LatestTotal, latestWords } from './figures/latest.rules.ts';
export { isPartialTotal, lowerBoundWords } from './figures/lower-bounds.rules.ts';
export {
  countStartups,
  type DirectoryMeasure,
  measuredActors,
  measureTerritory,
  slugsBasedHere,
} from './figures/measure.queries.ts';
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
} from './figures/measure.rules.ts';
export { standingFinder } from './figures/standings.queries.ts';
export { territoryWords } from './figures/territory-definitions.rules.ts';
export { perimeterName } from './figures/territory-totals.rules.ts';
export { asMinimum, latestTotal, sumSaid, sumShort, sumText, widelyKnown } from './figures/totals.rules.ts';
export { type Finding, inBoth, sentenceOf } from './finding-model/finding.rules.ts';
export {
  datedSource,
  dotsOf,
  dotsText,
  itemsOf as findingItems,
  noteText,
  remarkText,
} from './finding-model/shown.rules.ts';
export { findingsPath, publicFindingPath } from './findings/kept.rules.ts';
export { directoryChain } from './findings/proposals.queries.ts';
export { keptFinding, keptFindings } from './findings/queries.ts';
export { languageOf } from './imports/proposals/summaries.rules.ts';
export {
  acceptedIntroductions,
  introductionYear,
  missionIntroductions,
} from './introductions/funnel.queries.ts';
export { type FindMissions, requestPath as introductionRequestPath } from './introductions/rules.ts';
export { countMeetingVisitors } from './introductions/shows.queries.ts';
export { brochureLetterhead, withDefaultLogo } from './logos/letterhead.queries.ts';
export { actorLogos, logoBytes } from './logos/queries.ts';
export { logoPath, monogramOf, type StoredLogo } from './logos/rules.ts';
export { isMemberAddress } from './memberships/member-address.queries.ts';
export { membershipFields, membershipYear } from './memberships/queries.ts';
export { figureSaid } from './model/figure.rules.ts';
export { type ActorFilters, type ActorRequest, addressOf, everyActor } from './model/filters.rules.ts';
export { periodSaid } from './model/indicator.rules.ts';
export { localActors } from './model/local-filter.rules.ts';
export { untilText } from './need-data/cells.rules.ts';
export {
  type Need,
  type NeedKind,
  needFilterLabels,
  needKinds,
  needLabels,
  needText,
  type StoredNeed,
} from './need-data/need.rules.ts';
export { publicPurchases } from './need-data/purchase.queries.ts';
export { type Purchase, purchaseText } from './need-data/purchase.rules.ts';
export { publicNeeds } from './need-data/queries.ts';
export { changedAnswers, companyTexts, missingAnswers } from './own-page/answers.queries.ts';
export {
  type LinkedApplication,
  type ProfileOffer,
  readProfileOffer,
} from './own-page/application.queries.ts';
export { readOwnAdditions } from './own-page/queries.ts';
export type { OwnCorrection } from './own-page/rules.ts';
export { countsViews, viewsByMonth, viewsByPage } from './page-views/queries.ts';
export type { CountedViews } from './page-views/rules.ts';
export {
  askedEntries,
  type HistoryEntry,
  type HistorySubject,
  withOlderEntries,
} from './panel/history.rules.ts';
export { withoutConsentAmong } from './persons/list.queries.ts';
export type { Registrants } from './persons/queries.ts';
export { territoryAbroad } from './places/abroad.queries.ts';
export type { PlaceAbroad } from './places/abroad.rules.ts';
export { listBuildings } from './places/buildings.queries.ts';
export { everyEpci, findEpci } from './places/epci.rules.ts';
export { gazetteerCredit } from './places/gazetteer.rules.ts';
export { type CountedPerimeter, inhabitantsOf, perimeterOf, townSide } from './places/in-perimeter.rules.ts';
export { countedPerimeter, inPlaces } from './places/local-rows.queries.ts';
export { cityName } from './places/major-cities.rules.ts';
export { departmentOf, outlinesCredit } from './places/outlines.rules.ts';
export { territoryPerimeter } from './places/perimeter.queries.ts';
export {
  type PerimeterRefusal,
  parsePerimeter,
  perimeterHint,
  perimeterRefusals,
  perimeterText,
} from './places/perimeter.rules.ts';
export {
  findTerritory,
  type NamedTerritory,
  type Place,
  placeOf,
  type TerritoryKind,
  territoriesNamed,
} from './places/territory-codes.rules.ts';
export { pointAbroad } from './places/world-cities.rules.ts';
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
} from './profile/company-figures.rules.ts';
export { actorEntry } from './profile/entry.rules.ts';
export { searchDirectory } from './search/directory-search.queries.ts';
export {
  needFilterNames,
  readFilterWords,
  sectorFilterNames,
  townFilterNames,
} from './search/filter-words.rules.ts';
export { type ActorCounts, countActors } from './search/filters.queries.ts';
export {
  type ActorList,
  actorStages,
  listActors,
  listedActors,
  pageSize as actorsPerPage,
} from './search/list.queries.ts';
export {
  documentOf,
  indexDocuments,
  type Matches,
  type SearchedItem,
  searchItems,
  searchRanks,
} from './search-index/list-search.rules.ts';
export { hasMatch } from './search-index/marks.rules.ts';
export { createSearchIndex, type SearchIndex } from './search-index/search-index.rules.ts';
export { publicTags } from './search-index/tags.queries.ts';
export { rootOf } from './search-index/word-forms.rules.ts';
export { type SoughtTerm, soughtTerms } from './search-index/wordings.rules.ts';
export { abroadRefusals, abroadWords, readTerritoryAbroad } from './settings/abroad.rules.ts';
export { namedCompanies } from './shortlist-links/companies.queries.ts';
export { readShortlist } from './shortlist-links/queries.ts';
export { bookletPath, companiesIn, shortlistPath, withCompanies } from './shortlist-links/rules.ts';
export { countSubscribers, isSubscriber } from './subscribers/counts.queries.ts';
export { readRemovedConsents, territoriesTakingSubscribers } from './subscribers/queries.ts';
export type { SubscriberValues } from './subscribers/rules.ts';
export { consentWording, subscribePath, subscribersSubject, subscribeTopic } from './subscribers/rules.ts';
export { campaignPath, surveysPath } from './survey/campaign.rules.ts';
export { openSurveysOf } from './survey/company.queries.ts';
export { readCampaigns } from './survey/queries.ts';
export type { Campaign } from './survey/questions.rules.ts';
export { type SurveyResults, surveyResults } from './survey/results.queries.ts';
export { columnValues } from './table/values/queries.ts';
export { isClaimConfirmed } from './updates/claimants.queries.ts';
export { addressFaults } from './updates/claims.rules.ts';
export { findClaim } from './updates/corrections.queries.ts';
