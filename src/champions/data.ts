import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { cohortsData } from './cohorts/data.ts';
import { goalsData } from './goals/data.ts';
import { overviewData } from './overview/data.ts';
import { ruleSetsData } from './rule-sets/data.ts';
import { selectionData } from './selection/data.ts';

export const championsData: readonly DataDeclaration[] = [
  ruleSetsData,
  selectionData,
  cohortsData,
  goalsData,
  overviewData,
];
