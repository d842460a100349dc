import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { commitmentsData } from './commitments/data.ts';
import { correctionsData } from './corrections/data.ts';
import { eventsData } from './events/data.ts';
import { figuresData } from './figures/data.ts';
import { piecesData } from './pieces/data.ts';
import { sourcesData } from './sources/data.ts';

export const evidenceData: readonly DataDeclaration[] = [
  correctionsData,
  sourcesData,
  figuresData,
  eventsData,
  piecesData,
  commitmentsData,
];
