import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const shortlistData: DataDeclaration = {
  download: { none: 'Confidential to a call’s jury' },
  tables: {
    'jury.shortlist': { plain: 'subject application_id' },
  },
};
