export { nextBatch } from './batch.rules.ts';
export { cached } from './cache.queries.ts';
export {
  type ChainedRow,
  chainedRows,
  type JournalVerdict,
  journalHead,
  verifyJournal,
} from './chain.queries.ts';
export { entryHash, type Json, madePrivate, withholdsAuthor } from './chain.rules.ts';
export {
  countEntriesAfter,
  hasOnlyEventsAfter,
  headHash,
  isInTransaction,
  isUnder,
  type JournalState,
  journalPosition,
  journalState,
  keysWrittenAfter,
  latestEntry,
  latestIn,
  subjectsAfter,
} from './changes.queries.ts';
export { currentCheckpoint, documentCheckpoint } from './checkpoints/checkpoint.queries.ts';
export { type Checkpoint, checkpointLine, withCheckpoint } from './checkpoints/checkpoint.rules.ts';
export { isKeyOutOfReach, keyRing, secretsKey, signedDocument } from './checkpoints/keys.queries.ts';
export { type KeyRing, keyIdOf, type PublicKey, type Signer } from './checkpoints/keys.rules.ts';
export { checkDocument, signedShape } from './checkpoints/signed-document.rules.ts';
export {
  eventRows,
  isClosedDebate,
  type JournalRow,
  lastEventAt,
  lastWritten,
  listEntries,
  recentEntries,
} from './entries.queries.ts';
export { taskStates } from './scheduler/queries.ts';
export { isDue, neverRun, storedError, type TaskState } from './scheduler/rules.ts';
export { declaredSeals, keysSealedAsFound, verifyTable } from './seals.queries.ts';
export {
  acceptedLoss,
  deletionMs,
  filesSubject,
  isSampleStored,
  lostFileTables,
  missingFileTables,
  namedInRecords,
} from './stored-files.queries.ts';
export { findingsLines } from './verification.command.ts';
export {
  type FullVerdict,
  isIntact,
  type SharedVerification,
  shareVerification,
  verdictAsData,
  verifyAll,
} from './verification.queries.ts';
