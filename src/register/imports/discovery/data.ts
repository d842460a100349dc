import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const discoveryData: DataDeclaration = {
  download: 'propositions.xlsx',
  tables: {
    'register.discovery': { text: 'criteria' },
    'register.discovery_step': {
      plain: 'step lease failure',
      text: 'progress',
      download: { none: 'Working state, of no use outside Totem' },
    },
    'register.finding': { plain: 'key state', text: 'content undo' },
  },
};
