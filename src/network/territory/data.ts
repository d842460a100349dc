import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const territoryData: DataDeclaration = {
  download: { none: 'A copy of what other sites publish' },
  tables: {
    'network.office': { plain: 'public_key version failure offered_key', text: 'url content' },
  },
};
