export { callsTopic, phaseOf } from './calls/call.rules.ts';
export { listCalls as listPlaceCalls, publicCallOwners } from './calls/queries.ts';
