export {
  cohortChanges,
  cohortMessage,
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
  isTeamChoice,
  memberName,
  newsParameter,
  type Owner,
  picturePath,
} from './core/cohort.rules.ts';

export { championsPermissions } from './core/permissions.ts';
export { followGoals } from './goals/queries.ts';
export { leadingCompanies, networkCompanies } from './other-sites/queries.ts';
export type { NetworkCompany } from './other-sites/rules.ts';
export { ruleSetsUsing } from './rule-sets/queries.ts';
export { readChampions, readShowcase } from './showcase/queries.ts';
export { type Champion, shortened } from './showcase/rules.ts';
