import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { decidingData } from './deciding/data.ts';
import { meetingsData } from './meetings/data.ts';
import { panelsData } from './panels/data.ts';
import { reviewsData } from './reviews/data.ts';
import { shortlistData } from './shortlist/data.ts';

export const juryData: readonly DataDeclaration[] = [
  reviewsData,
  panelsData,
  meetingsData,
  shortlistData,
  decidingData,
];
