// The door of verbs lent inside the caller's own journalled transaction. They check no right: the act that calls them does.
export {
  type AgendaItem,
  type DraftedAgenda,
  draftAgenda,
  type KnownInterest,
  noteKnownInterests,
} from './agenda/agenda.writes.ts';
export { seatMembers, storeAssembly } from './assemblies/assembly.writes.ts';
export { storeOutsideVote } from './past-votes/outside.writes.ts';
