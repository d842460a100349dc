import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { reviewsAwaitedTopic } from './mail-topic.queries.ts';

export const scoringData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'The programme office’s or a jury’s records' },
  mail: [reviewsAwaitedTopic],
  tables: {
    'label.review': {
      plain: 'criterion stance',
      text: 'reason',
      people: {
        assignment_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: ['label.assignment', 'id', 'expert_id'],
        },
      },
    },
    'label.review_reminder': {
      people: { expert_id: { kind: 'jury', erase: 'keep', exported: 'own_rows' } },
      authors: { jury: 'person_id mandate_id' },
    },
    'label.review_revision': {
      plain: 'criterion stance',
      text: 'reason',
      people: {
        assignment_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: ['label.assignment', 'id', 'expert_id'],
        },
      },
    },
    'label.review_step': { plain: 'step', text: 'said', authors: { jury: 'person_id' } },
    'label.what_if': { text: 'name asked', authors: { jury: 'person_id mandate_id' } },
  },
};
