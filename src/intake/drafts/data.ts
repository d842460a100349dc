import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const draftsData: DataDeclaration = {
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'intake.draft_reminder': { plain: 'call' },
  },
};
