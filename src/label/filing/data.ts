import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const filingData: DataDeclaration = {
  download: 'candidatures/',
  tables: {
    'label.deposit': { plain: 'sha256', text: 'content pieces', authors: { label: 'person_id mandate_id' } },
  },
};
