import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const duplicatesData: DataDeclaration = {
  purpose: 'publishing',
  download: { none: 'History: the download has the current values' },
  tables: {
    'register.merge': {
      plain: 'kind',
      authors: { publishing: 'mandate_id' },
      merge: { absorbed_id: 'stays', survivor_id: 'stays' },
    },
    'register.merge_access': { plain: 'state', authors: { mandates: 'mandate_id' } },
    'register.merge_undo': { authors: { publishing: 'mandate_id' } },
    'register.pair_decision': {
      plain: 'verdict print',
      authors: { publishing: 'mandate_id' },
      merge: { low_id: 'stays', high_id: 'stays' },
    },
  },
};
