import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const privacyData: DataDeclaration = {
  download: { none: 'A setting of the instance' },
  tables: {
    'people.retention': {},
  },
};
