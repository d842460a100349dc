import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const awardTerritoryData: DataDeclaration = {
  download: { none: 'They are the programme office’s' },
  tables: { 'network.award_territory': { plain: 'label_slug basis holder' } },
};
