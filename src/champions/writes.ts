export { setPickedCohort, withdrawPickedCohort } from './cohorts/picked.writes.ts';
