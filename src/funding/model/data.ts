import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { activeApplicants, callEnds } from './retention.queries.ts';
import { serialObligation } from './serial.writes.ts';

export const modelData: DataDeclaration = {
  download: 'financements/',
  obligations: [serialObligation],
  activeApplicants,
  callEnds,
  tables: {
    'funding.application': {
      page: "'/financements/dossiers/' || id",
      plain: 'siret instrument country linked_sirens',
      text: 'beneficiary territory title description answers replies registration',
    },
    'funding.draft': { text: 'fields' },
    'funding.partner': { text: 'name' },
  },
};
