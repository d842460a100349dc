// The door that answers: views, their types, and the pure rules that others must apply in the same way.

export { commitmentOnlyEvents } from './commitments/events.rules.ts';
export { openPledges, withPayment } from './commitments/payments.rules.ts';
export { cachedCommitments, commitmentsOf, findCommitment, listCommitments } from './commitments/queries.ts';
export { reportedCommitments } from './commitments/reports.queries.ts';
export type {
  Commitment,
  CommitmentEvent,
  CommitmentEventKind,
  CommitmentKind,
  CommitmentNow,
  Target,
  VotedTerms,
  Wording,
} from './core/commitment.rules.ts';
export {
  commitmentKinds,
  commitmentNow,
  pledgedAmount,
  type Sum,
  slippageMonths,
  sumAmounts,
  sumByBook,
} from './core/commitment.rules.ts';
export {
  type CommitmentProgress,
  type CommitmentReport,
  matchReports,
} from './core/commitment-report.rules.ts';
export type {
  Figure,
  Indicator,
  IndicatorFigures,
  Mark,
  Precision,
  Reading,
  Source,
  Standing,
} from './core/figure.rules.ts';
export {
  agreedUnit,
  figureWithUnit,
  isUnknown,
  mayStandAlone,
  type SingleValueRefusal,
  singleValue,
} from './core/figure.rules.ts';
export { percentageFault } from './core/percentage.rules.ts';
export { haveSameOwner, isSamePledge, wordingKey } from './core/same-pledge.rules.ts';
export { targetText } from './core/target.rules.ts';
export {
  corrected,
  correctedContent,
  correctionDates,
  correctionsOf,
  correctionsOn,
  isWithdrawn,
  withdrawalsOf,
} from './corrections/queries.ts';
export {
  type CorrectedRecord,
  type Correction,
  type CorrectionRequest,
  withContent,
} from './corrections/rules.ts';
export { listEvents, type TimelineEvent } from './events/queries.ts';
export { isMethodPage, type MethodSection, methodPath } from './figures/method.rules.ts';
export {
  allFigures,
  type CitedFigure,
  figuresOf,
  figuresWithdrawnByUpgrade,
  findFigures,
  type IndicatorInLang,
  listIndicators,
  upgradeAuthor,
} from './figures/queries.ts';
export { findPiece, type Piece, pieceStream, piecesBySubject, piecesOf } from './pieces/queries.ts';
export { listSources, listSourceUses } from './sources/queries.ts';
