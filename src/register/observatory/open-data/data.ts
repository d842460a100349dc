import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const openData: DataDeclaration = {
  purpose: 'publishing',
  download: { none: 'Public: each version has its own download' },
  tables: {
    'register.publication': { plain: 'print', authors: { publishing: 'person_id mandate_id' } },
  },
};
