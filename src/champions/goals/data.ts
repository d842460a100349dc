import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const goalsData: DataDeclaration = {
  download: 'champions/',
  tables: {
    'champions.goal': { text: 'content' },
    'champions.goal_withdrawal': {},
  },
};
