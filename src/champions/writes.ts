export { setPickedCohort, withdrawPickedCohort } from './cohorts/picked.writes.ts';
export { placeKey, storeCohortMessage } from './cohorts/writes.ts';
