import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const endingsData: DataDeclaration = {
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.ending_notice': { plain: 'key' },
  },
};
