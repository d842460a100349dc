// The door that answers: the council's pure rules that others show or test, and its views.

export { planFaults, plannedFor, type Schedule } from './agenda/form.rules.ts';
export { insideReader } from './assemblies/closed-doors.rules.ts';
export type { LegalProfile } from './assemblies/new-assembly.rules.ts';
export { listAssemblies } from './assemblies/queries.ts';
export { whoSat } from './attendance/queries.ts';
export { amendmentsOf, failedRecount } from './deliberations/detail.queries.ts';
export { type PledgeResolution, resolutionsOf } from './deliberations/pledges.rules.ts';
export { deliberationsOf, findDeliberation, listDeliberations } from './deliberations/queries.ts';
export { type MissingFromScdl, missingFromScdl } from './deliberations/scdl/queries.ts';
export { statutesSay } from './law/association.rules.ts';
export type { QuorumShare, YesNo } from './law/profile.rules.ts';
export { quorumOf } from './law/quorum.rules.ts';
export { type Committee, findCommittee } from './members/queries.ts';
export { minutesToday } from './minutes/queries.ts';
export type { CitedDeliberation, Deliberation } from './model/deliberation.rules.ts';
export { takingPath, waitingPapers } from './papers/queries.ts';
export type { ItemPapers, SentPapers } from './papers/rules.ts';
export { citedDeliberations, outsideVotes } from './past-votes/outside.queries.ts';
export { citedOutsideVote, type OutsideVote, readOutsideVote } from './past-votes/outside.rules.ts';
export { type RecordedVotes, recordedVotes, voteChangesSince } from './past-votes/recorded.queries.ts';
export type { PastObjection } from './past-votes/rules.ts';
export { readPublishedExtract } from './publication/queries.ts';
export { checkStream } from './recount/check.command.ts';
export { type VotesVerdict, verifyVotes } from './recount/verify.command.ts';
export { agendasOf, followedSubjects, type OnAgenda } from './sittings/subjects.queries.ts';
export { type OtherVoices, prose, unanimityLess } from './votes/prose.rules.ts';
export { ownBallots } from './votes/queries.ts';
