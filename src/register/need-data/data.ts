import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const needData: DataDeclaration = {
  download: 'besoins.csv',
  tables: {
    'register.need': {
      plain: 'kind countries',
      text: 'note',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
  },
};
