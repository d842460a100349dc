import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { findLabelAwards } from './attribution.queries.ts';

export const awardTerritoryData: DataDeclaration = {
  download: { none: 'They are the programme office’s' },
  findLabelAwards,
  tables: { 'network.award_territory': { plain: 'label_slug basis holder' } },
};
