import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const assignmentData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.assignment': {
      plain: 'ended_why',
      text: 'why_fr why_en',
      people: {
        expert_id: { kind: 'jury', erase: 'keep', exported: 'own_rows', omit: 'why_fr why_en ended_why' },
      },
      authors: { jury: 'person_id mandate_id' },
    },
    'label.assignment_end': { text: 'reason' },
    'label.pair_choice': {
      plain: 'choice',
      text: 'reason',
      people: { expert_id: { kind: 'jury', erase: 'keep', exported: 'withheld' } },
      authors: { jury: 'person_id mandate_id' },
    },
  },
};
