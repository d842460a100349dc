import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const examinationData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.contact': { authors: { label: 'contact_id person_id mandate_id' } },
    'label.office_note': { text: 'said', authors: { label: 'person_id mandate_id' } },
    'label.waiver': {
      plain: 'known_date mark',
      text: 'item granted_by_fr granted_by_en date_fr date_en reason_fr reason_en sources basis',
    },
  },
};
