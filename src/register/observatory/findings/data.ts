import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const findingsData: DataDeclaration = {
  tables: {
    'register.kept_finding': {
      plain: 'key',
      text: 'last_read rewording',
      download: {
        file: 'constats.csv',
        about: { fr: 'les constats que vous avez retenus', en: 'the findings that you kept' },
        columns: 'position key last_read',
        territory: 'territory_id',
      },
    },
  },
};
