import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const nominationsData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.candidacy': {
      text: 'name',
      people: { seat_id: { kind: 'council', erase: 'keep', exported: 'own_rows' } },
    },
    'council.candidacy_step': { plain: 'kind' },
    'council.candidate_birth': {
      personal: 'born',
      people: {
        candidacy_id: {
          kind: 'council',
          erase: 'keep',
          exported: 'own_rows',
          through: ['council.candidacy', 'id', 'seat_id'],
        },
      },
    },
    'council.nomination': { text: 'post' },
    'council.secrecy_decision': { plain: 'reading outcome' },
  },
};
