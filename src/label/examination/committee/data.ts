import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { committeeOpinion } from './advice-file.component.ts';

export const committeeData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'The programme office’s or a jury’s records' },
  documents: [committeeOpinion],
  tables: {
    'label.advice': { plain: 'sha256', text: 'content', authors: { jury: 'person_id mandate_id' } },
    'label.advice_version': {
      plain: 'outcome',
      text: 'synthesis points',
      authors: { jury: 'person_id mandate_id' },
    },
    'label.outside_advice': {
      plain: 'outcome',
      text: 'synthesis minutes',
      authors: { jury: 'person_id mandate_id' },
    },
  },
};
