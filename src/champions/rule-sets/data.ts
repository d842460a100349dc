import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const ruleSetsData: DataDeclaration = {
  download: 'champions/',
  tables: {
    'champions.rule_set': {},
    'champions.rule_version': { text: 'content' },
  },
};
