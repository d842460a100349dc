import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { applicationsData } from './applications/data.ts';
import { callsData } from './calls/data.ts';
import { competitionsData } from './competitions/data.ts';
import { hubsData } from './hubs/data.ts';
import { missionSurveyData } from './mission-survey/data.ts';
import { missionsData } from './missions/data.ts';
import { pressData } from './press/data.ts';
import { reviewData } from './review/data.ts';

export const outreachData: readonly DataDeclaration[] = [
  hubsData,
  competitionsData,
  pressData,
  missionsData,
  missionSurveyData,
  callsData,
  applicationsData,
  reviewData,
];
