export {
  cohortChanges,
  cohortsOfActor,
  cohortsOfActors,
  findCohort,
  heldPlaces,
  listCohorts,
  membersOf,
  withoutTeamOnlyNames,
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
export { leadingCompanies, networkCompanies } from './other-sites/queries.ts';
export type { NetworkCompany } from './other-sites/rules.ts';
export { ruleSetsUsing } from './rule-sets/queries.ts';
export { readShowcase } from './showcase/queries.ts';
export { isFictitiousName, shortened } from './showcase/rules.ts';
