import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const linkProposalsData: DataDeclaration = {
  tables: {
    'register.link_proposal': {
      plain: 'question sent_from state',
      text: 'name',
      merge: { actor_id: 'survivor', unlinks: 'survivor' },
      download: { none: 'History: the download has the current values' },
    },
  },
};
