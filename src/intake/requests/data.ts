import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const requestsData: DataDeclaration = {
  purpose: 'calls',
  download: 'appels/',
  tables: {
    'intake.request': {
      plain: 'application_id reason clock state resolution',
      text: 'item about',
      authors: { funding: 'person_id mandate_id' },
    },
    'intake.request_turn': { plain: 'kind', text: 'said', authors: { funding: 'person_id mandate_id' } },
  },
};
