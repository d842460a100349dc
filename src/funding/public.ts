// The door that answers: calls and awards, with the rules by which their euros and results are read.

export { sayVerdict } from './commands/say-verdict.ts';
export { whyVoteApprovesNothing } from './queries/committee-vote.ts';
export { readAwards } from './queries/read-applications.ts';
export { readCalls, readEnvelopes } from './queries/read-envelopes.ts';
export type { Award } from './rules/application.ts';
export { awardTotals, lastResult, stateOf } from './rules/application-life.ts';
export { type Call, callState } from './rules/call.ts';
export { booksShown, type Envelope, type Standing, standings } from './rules/envelope.ts';
export { type Hand, handOf } from './rules/hand.ts';
export { applicationPath, callPath } from './rules/paths.ts';
export { type MeasureName, measures, measuresOf } from './rules/results.ts';
export { manages, withAnyMandate } from './rules/rights.ts';
export { type BooksVerdict, verifyBooks } from './views/verify-books.ts';
