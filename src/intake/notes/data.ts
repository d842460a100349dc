import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const notesData: DataDeclaration = {
  purpose: 'calls',
  download: 'appels/',
  tables: {
    'intake.note': {
      plain: 'application_id completeness',
      text: 'said',
      authors: { funding: 'person_id mandate_id' },
    },
  },
};
