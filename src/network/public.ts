export {
  type AttributedAward,
  awardTerritories,
  readAttributedAwards,
} from './awards/attribution.queries.ts';
export { acceleratorsOf } from './awards/supported.queries.ts';
export { nationalAwards, nationalListing } from './from-office/queries.ts';
export { applicantSite } from './members/applicants.queries.ts';
export { labelsOfTerritory } from './members/label-on-day.rules.ts';

export { yearStatus } from './members/years.queries.ts';
export { ownNetworkPath, siteLink } from './model/member.rules.ts';
export { directoryPageShape, type Total } from './model/summary.rules.ts';
export { wholeSummaryShape as summaryShape } from './model/summary-parts.rules.ts';
export { type YearStatus, yearStatusShape } from './model/year.rules.ts';
export { callListings } from './national/calls.queries.ts';
export type { Network } from './national/network.rules.ts';
export { networkFileShape } from './national/network-file.rules.ts';
export { readNetwork } from './national/queries.ts';
export { type NetworkProgress, networkProgress } from './progress/national.queries.ts';
export { nationalLevels } from './progress/national.rules.ts';
export type { IndicatorProgress, TerritoryProgress } from './progress/progress.rules.ts';
export { labelChangeLines, labelProgress } from './progress/queries.ts';
export { ownSummary } from './summary/queries.ts';
export { type GivenLabel, givenLabel } from './territory/label.queries.ts';
export { officeLabelCalls } from './territory/label-calls.queries.ts';
export { ownChangeLines, ownProgress } from './territory/progress.queries.ts';
export { findOffice, pinnedIssuers } from './territory/queries.ts';
