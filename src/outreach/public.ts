export {
  eachCompanyOnce,
  listingsBeside,
  type ReadNetworkSupport,
  type ReportedStartups,
  type StartupOutcome,
} from './accelerators/rules.ts';
export { closingPlaceDrafts } from './applications/closing-drafts.queries.ts';
export { placeSummaries } from './applications/company.queries.ts';
export { callsTopic, phaseOf } from './calls/call.rules.ts';
export { placeListing } from './calls/listing.queries.ts';
export { listCalls as listPlaceCalls, publicCallOwners } from './calls/queries.ts';
export { cohortsByActor } from './core/cohorts.queries.ts';
export { type StartedMission, startedMissions } from './missions/started.queries.ts';
export { type HeldMission, missionsHeld } from './missions/year.queries.ts';
