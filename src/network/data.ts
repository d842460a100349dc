import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { awardTerritoryData } from './awards/data.ts';
import { membersData } from './members/data.ts';
import { progressData } from './progress/data.ts';
import { territoryData } from './territory/data.ts';

export const networkData: readonly DataDeclaration[] = [
  awardTerritoryData,
  membersData,
  territoryData,
  progressData,
];
