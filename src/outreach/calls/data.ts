import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const callsData: DataDeclaration = {
  download: 'appels.csv',
  tables: {
    'outreach.call': {
      plain: 'slug prize mission state added_kind closes_at',
      text: 'title text cancel_reason working_copy starting_grid',
    },
    'outreach.call_version': { text: 'questionnaire' },
  },
};
