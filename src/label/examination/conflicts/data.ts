import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const conflictsData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.conflict': {
      plain: 'origin ground',
      text: 'reason',
      people: {
        // A conflict may come from a candidate's objection, which the expert must not learn of.
        expert_id: { kind: 'jury', erase: 'keep', exported: 'withheld' },
      },
      authors: { jury: 'person_id mandate_id' },
    },
    'label.conflict_declaration': {
      plain: 'siren',
      text: 'named reason ended_why',
      people: { expert_id: { kind: 'jury', erase: 'keep', exported: 'own_rows', omit: 'ended_why' } },
      authors: { jury: 'person_id mandate_id' },
    },
    'label.conflict_end': { text: 'reason', authors: { jury: 'person_id mandate_id' } },
    'label.declared_conflict': {},
  },
};
