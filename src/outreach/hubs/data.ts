import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const hubsData: DataDeclaration = {
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'outreach.hub_act': { plain: 'country status since until', text: 'city source' },
    'outreach.hub_count': { plain: 'as_of', text: 'what source' },
  },
};
