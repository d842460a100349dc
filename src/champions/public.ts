export {
  cohortChanges,
  cohortsOfActor,
  endedMemberships,
  findCohort,
  listCohorts,
  membersOf,
} from './cohorts/queries.ts';
export {
  type Cohort,
  type CohortMember,
  type CohortWithMembers,
  cohortPath,
  memberName,
  type Owner,
} from './core/cohort.rules.ts';

export { followGoals } from './goals/queries.ts';
export { ruleSetsUsing } from './rule-sets/queries.ts';
export { readShowcase } from './showcase/queries.ts';
