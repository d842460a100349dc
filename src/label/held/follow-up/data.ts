import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const followUpData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  tables: {
    'label.delivery': {
      plain: 'outcome happened',
      text: 'said url',
      authors: { label: 'person_id mandate_id' },
    },
    'label.meeting': {
      text: 'present said',
      authors: { label: 'person_id mandate_id' },
    },
  },
};
