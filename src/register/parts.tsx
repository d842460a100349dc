export { plainCounts } from './case/counts.component.ts';
export { type OpeningFigure, openingFigures } from './case/figures.component.ts';
export { ChangeLines, ChangeSplit, FoldedChangeLines, JobsSince } from './change/split.component.tsx';
export { mapOverview } from './charts/map-overview.component.tsx';
export { mapPicture } from './charts/map-picture.component.tsx';
export { worldSketch } from './charts/world-map.component.tsx';
export { ClosedTag, closureText } from './core/closed-tag.component.tsx';
export { RoundsDownloads } from './dashboards/funding.component.tsx';
export { observatoryAnswers } from './dashboards/observatory/answers.component.ts';
export { directoryBlock, directoryBlockChoices } from './data-blocks/blocks.component.ts';
export { findingChart } from './data-blocks/finding.component.ts';
export { type Leaders, readLeaders, readRanking } from './data-blocks/leaders.component.ts';
export { pictureSection } from './data-blocks/section.component.tsx';
export {
  FindingCard,
  FindingDrawing,
  FindingNotes,
  type ShownFinding,
} from './finding-model/card.component.tsx';
export { meetingRequests } from './introductions/company.component.ts';
export { Logo } from './logos/logo.component.tsx';
export { NeedTags, PurchaseTag } from './need-data/tags.component.tsx';
export { MonthlyViews, viewColumns } from './page-views/tables.component.tsx';
export { companyHistory } from './panel/company-history.component.ts';
export type { HistorySource } from './panel/record.component.ts';
export { personResults, personSuggestions, readsPersons } from './persons/results.component.tsx';
export { headlineFigures, type LargeFigure, LargeFigures } from './profile/headline-figures.component.tsx';
export { YearChart, yearChartSize } from './profile/year-chart.component.tsx';
export { languageHint } from './search/language-hint.component.tsx';
export { Marked, MatchingNotes, PartialMatches } from './search/matches.component.tsx';
export { actorSuggestionsFor } from './search/suggested-actors.component.ts';
export { actorSuggestions } from './search/suggestions.component.ts';
export { FillLayersLink, mayFillLayers } from './settings/layers.component.tsx';
export { summariesPath } from './settings/summaries-path.rules.ts';
export {
  ShortlistBar,
  ShortlistToggle,
  shortlistFields,
  withShortlist,
} from './shortlist-links/links.component.tsx';
export { SourceLine, SourceLink } from './sources/citation.component.tsx';
export { newsBox } from './subscribers/fields.component.ts';
export { profileFaultText } from './updates/refusal.component.ts';
