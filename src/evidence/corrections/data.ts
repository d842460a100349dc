import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const correctionsData: DataDeclaration = {
  download: { none: 'History: the download has the current values' },
  tables: {
    'evidence.correction': {
      plain: 'kind record_id action listed_on form_path',
      text: 'content former reason title',
    },
  },
};
