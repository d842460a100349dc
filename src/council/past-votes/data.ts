import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const pastVotesData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.group_description': { plain: 'key as_of', text: 'note_fr note_en source' },
    'council.outside_vote': { plain: 'subject state', text: 'content' },
  },
};
