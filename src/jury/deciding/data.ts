import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const decidingData: DataDeclaration = {
  download: { none: 'Confidential to a call’s jury' },
  tables: {
    'jury.allocation': { plain: 'subject' },
    'jury.waiting': { plain: 'subject application_id' },
  },
};
