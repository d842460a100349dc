import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { serialObligation } from './serial.writes.ts';

export const modelData: DataDeclaration = {
  download: 'financements/',
  obligations: [serialObligation],
  tables: {
    'funding.application': {
      plain: 'siret instrument country linked_sirens',
      text: 'beneficiary territory title description answers replies registration',
    },
    'funding.draft': { text: 'fields' },
    'funding.partner': { text: 'name' },
  },
};
