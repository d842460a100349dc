import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const editingData: DataDeclaration = {
  download: 'evenements.xlsx',
  tables: {
    'events.event': { plain: 'state venue', text: 'title description place price' },
  },
};
