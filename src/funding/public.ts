// The door that answers: calls and awards, with the rules by which their euros and results are read.

export { awardHolderSql } from './amendments/holder.queries.ts';
export { closingGrantDrafts } from './applicants/closing-drafts.queries.ts';
export { juryCallOf } from './applications/jury.queries.ts';
export { awardsTo, grantSummaries, readAwards } from './applications/queries.ts';
export { readPosition } from './audit/report.queries.ts';
export { sayVerdict } from './audit/verdict.command.ts';
export { type BooksVerdict, verifyBooks } from './audit/verification.queries.ts';
export { grantListing } from './calls/listing.queries.ts';
export { whyVoteApprovesNothing } from './committee/queries.ts';
export { listFactSheets } from './facts/queries.ts';
export { type FactSheet, factsAbout } from './facts/rules.ts';
export { publishedCalls as readCalls, readEnvelopes } from './ledger/envelopes.queries.ts';
export { type Application, type Award, isAward, presentName } from './model/application.rules.ts';
export { awardTotals, lastResult, stateOf } from './model/application-state.rules.ts';
export {
  type Amounts,
  type AwardSums,
  amountsByYear,
  fundsAccelerator,
  sumAmounts,
  sumAwards,
} from './model/award-sums.rules.ts';
export { legalUnitOf, sirenOf } from './model/beneficiary.rules.ts';
export { type Call, callState, instruments } from './model/call.rules.ts';
export {
  axes,
  booksShown,
  type Envelope,
  managerOn,
  type Standing,
  standings,
} from './model/envelope.rules.ts';
export { applicationPath, callPath } from './model/paths.rules.ts';
export { awardAsOf, holdingTotals, type Position } from './model/position.rules.ts';
export { type PublicAward, publicAmounts, publicAward } from './model/public-award.rules.ts';
export { type MeasureName, measureNames, measures, measuresOf } from './model/results.rules.ts';
export { manages, withAnyMandate } from './model/rights.rules.ts';
export { CompanyList, type FundedStartup, startupsOf } from './model/startups.rules.ts';
export { awardChanges } from './overview/page-dates.queries.ts';
