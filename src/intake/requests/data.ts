import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const requestsData: DataDeclaration = {
  download: { none: 'Internal to a call’s desk' },
  tables: {
    'intake.request': {
      plain: 'application_id reason clock state resolution',
      text: 'item about',
      authors: { funding: 'person_id mandate_id' },
    },
    'intake.request_turn': { plain: 'kind', text: 'said', authors: { funding: 'person_id mandate_id' } },
  },
};
