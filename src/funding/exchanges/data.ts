import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { applicationReceipt } from './receipt.page.ts';

export const exchangesData: DataDeclaration = {
  purpose: 'funding',
  download: 'financements/',
  documents: [applicationReceipt],
  tables: {
    'funding.application_version': {
      text: 'previous content',
      download: { none: 'History: the download has the current values' },
    },
    'funding.request': {
      page: "'/financements/dossiers/' || application_id",
      plain: 'reason clock state resolution',
      text: 'item about',
      authors: { funding: 'person_id mandate_id' },
    },
    'funding.request_turn': { plain: 'kind', text: 'said', authors: { funding: 'person_id mandate_id' } },
  },
};
