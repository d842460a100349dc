import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const rehearsalData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.rehearsal_plan': { text: 'items' },
  },
};
