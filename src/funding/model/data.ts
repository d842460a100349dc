import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const modelData: DataDeclaration = {
  download: 'financements/',
  tables: {
    'funding.application': {
      plain: 'siret instrument country linked_sirens',
      text: 'beneficiary territory title description answers replies registration',
    },
    'funding.draft': { text: 'fields' },
    'funding.partner': { text: 'name' },
  },
};
