import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const benchmarkData: DataDeclaration = {
  purpose: 'contacts',
  tables: {
    'register.benchmark': {
      plain: 'replaces counts amounts',
      text: 'source',
      download: { none: 'Counted from an imported list, of no use outside Totem' },
    },
  },
};
