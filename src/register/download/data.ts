import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const downloadData: DataDeclaration = {
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'register.download': {},
  },
};
