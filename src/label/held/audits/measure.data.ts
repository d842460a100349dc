import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const auditMeasureData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s own records' },
  tables: {
    'label.audit_measure': {
      plain: 'indicator',
      text: 'figure reason',
      authors: { label: 'person_id mandate_id' },
    },
  },
};
