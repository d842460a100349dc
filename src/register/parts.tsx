export { ChangeLines, ChangeSplit, FoldedChangeLines, JobsSince } from './actors/change/split.component.tsx';
export { ClosedTag, closureText } from './actors/core/closed-tag.component.tsx';
export { Logo } from './actors/logos/logo.component.tsx';
export { NeedTags, PurchaseTag } from './actors/needs/tags.component.tsx';
export { languageHint } from './actors/search/language-hint.component.tsx';
export { Marked, MatchingNotes, PartialMatches } from './actors/search/matches.component.tsx';
export { actorSuggestionsFor } from './actors/search/suggested-actors.component.ts';
export { actorSuggestions } from './actors/search/suggestions.component.ts';
export { SourceLine, SourceLink } from './actors/sources/citation.component.tsx';
export { profileFaultText } from './actors/updates/refusal.component.ts';
export {
  ShortlistBar,
  ShortlistToggle,
  shortlistFields,
  withShortlist,
} from './community/shortlist-links/links.component.tsx';
export { newsBox } from './community/subscribers/fields.component.ts';
export { plainCounts } from './directory/case/counts.component.ts';
export { type OpeningFigure, openingFigures } from './directory/case/figures.component.ts';
export { directoryBlock, directoryBlockChoices } from './directory/data-blocks/blocks.component.ts';
export { findingChart, whyNoFinding } from './directory/data-blocks/finding.component.ts';
export { readRanking } from './directory/data-blocks/leaders.component.ts';
export { pictureSection } from './directory/data-blocks/section.component.tsx';
export { companyHistory } from './directory/panel/company-history.component.ts';
export type { HistorySource } from './directory/panel/record.component.ts';
export { personResults, personSuggestions, readsPersons } from './directory/persons/results.component.tsx';
export {
  headlineFigures,
  type LargeFigure,
  LargeFigures,
} from './directory/profile/headline-figures.component.tsx';
export { meetingRequests } from './for-companies/introductions/company.component.ts';
export { MonthlyViews, viewColumns } from './for-companies/page-views/tables.component.tsx';
export { mapOverview } from './observatory/charts/map-overview.component.tsx';
export { mapPicture } from './observatory/charts/map-picture.component.tsx';
export { worldSketch } from './observatory/charts/world-map.component.tsx';
export { RoundsDownloads } from './observatory/dashboards/funding.component.tsx';
export { observatoryAnswers } from './observatory/dashboards/observatory/answers.component.ts';
export { FindingCard } from './observatory/findings/model/card.component.tsx';
export type { FindingsOffer, FollowPerimeter } from './observatory/findings/offers.component.tsx';
export { FillLayersLink, mayFillLayers } from './observatory/settings/layers.component.tsx';
export { summariesPath } from './observatory/settings/summaries-path.rules.ts';
