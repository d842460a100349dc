import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const notesData: DataDeclaration = {
  download: { none: 'Internal to a call’s desk' },
  tables: {
    'intake.note': {
      plain: 'application_id completeness',
      text: 'said',
      authors: { funding: 'person_id mandate_id' },
    },
  },
};
