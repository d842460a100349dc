export { assignInput } from './assignment/command.ts';
export { assignCovering, type Coverage, type Pair, pairKey } from './assignment/cover.rules.ts';
export { explainer } from './assignment/explain.rules.ts';
export { drawn, type Instance, matrixOf, shuffled } from './assignment/instance.rules.ts';
export { calibrateInput } from './calibration/command.ts';
export { type ReviewGroup, reviewGroups } from './calibration/jury.rules.ts';
export {
  type CandidatureIdentity,
  type ExpertIdentity,
  type ExpertTie,
  findConflicts,
  originNames,
  speaksOfCandidature,
  speaksOfExpert,
} from './conflicts/find-conflicts.rules.ts';
export { sidesOf } from './deciding/line.rules.ts';
export { waitingLists } from './deciding/queries.ts';
export { hasFreedRoom, waitingPositions } from './deciding/rules.ts';
export { meetingOf } from './meetings/queries.ts';
export type { MeetingJury, MeetingKind } from './meetings/rules.ts';
export {
  type CallKind,
  decisionPath,
  type JuryApplication,
  type JuryCall,
  juryPath,
  meetingPath,
  rankingPath,
  type ShortlistMail,
} from './model/call.rules.ts';
export type { Deciding, Round, RowCheck, Standing } from './model/deciding.rules.ts';
export { type Grid, gridIn, type ReadyCriterion, readyGrid } from './model/grid.rules.ts';
export { juryOverviewFor } from './overview/queries.ts';
export type { JuryOverview } from './overview/rules.ts';
export type { Invited, PastedAddresses } from './panels/addresses.rules.ts';
export { gridToCopy, scoringProgress } from './panels/call.queries.ts';
export { ownApplicant } from './panels/interest.queries.ts';
export { lockJury } from './panels/queries.ts';
export { type MissedMark, missedMarks, type PassMarks } from './ranking/pass-mark.rules.ts';
export { rankingOf } from './ranking/queries.ts';
export { type QuotedScore, quotedScores } from './ranking/quoted-score.queries.ts';
export { quoteScore } from './ranking/quoted-score.rules.ts';
export {
  figuresOf,
  hundredths,
  type Placing,
  type RankedApplication,
  type Ranking,
  rankScored,
  type Scored,
  scoresIn,
  shownFigures,
} from './ranking/ranking.rules.ts';
export {
  type CountedReview,
  type DossierFigures,
  type JuryResults,
  juryResults,
  meanOf,
  resultsJson,
  resultsTable,
} from './ranking/results.rules.ts';
export { reviewLines } from './reviews/queries.ts';
export {
  type MissingInReview,
  missingInReview,
  type ReviewLine,
  type ReviewState,
  readReview,
  reviewState,
  type SentLine,
  saysTheSame,
  wholeKey,
} from './reviews/review-form.rules.ts';
export {
  keptScore,
  type NamedCriterion,
  pointsOf,
  type ScoreScale,
  scoresOf,
  shareOf,
  type WeighedCriterion,
} from './reviews/scale.rules.ts';
export { reviewChanges, type SavedLine } from './reviews/store.rules.ts';
