import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { recoveryLetter } from './documents.component.ts';

export const recoveriesData: DataDeclaration = {
  download: 'financements/',
  documents: [recoveryLetter],
  tables: {
    'funding.insolvency': {},
    'funding.recovery': {
      page: "'/financements/dossiers/' || application_id",
      text: 'grounds calculation parties',
    },
    'funding.recovery_abandonment': { text: 'reasons' },
    'funding.recovery_claim': { text: 'reference grounds calculation appeal capacity parties signatory' },
    'funding.recovery_entry': {},
    'funding.recovery_reply': { text: 'said' },
  },
};
