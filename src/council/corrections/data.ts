import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const correctionsData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.correction_transmission': {},
  },
};
