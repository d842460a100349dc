import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const openingData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.candidature_territory': { plain: 'kind code' },
    'label.summary': { plain: 'sha256', text: 'content', authors: { label: 'person_id mandate_id' } },
  },
};
