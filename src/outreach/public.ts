export { callsTopic } from './calls/call.rules.ts';
export { publicCallOwners } from './calls/queries.ts';
