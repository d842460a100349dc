export { setPickedCohort, withdrawPickedCohort } from './cohorts/picked.writes.ts';
export { storeCohortMessage } from './cohorts/writes.ts';
