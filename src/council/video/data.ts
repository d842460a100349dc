import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const videoData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.semester_reading': { plain: 'reading' },
    'council.sitting_broadcast': { plain: 'kind', text: 'address' },
  },
};
