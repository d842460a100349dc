import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const meetingsData: DataDeclaration = {
  download: { none: 'Confidential to a call’s jury' },
  tables: {
    'jury.meeting': { plain: 'subject', text: 'content' },
  },
};
