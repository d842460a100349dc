export { replacePickedCohort } from './cohorts/picked.writes.ts';
