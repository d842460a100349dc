import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const competitionsData: DataDeclaration = {
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'outreach.competition': { plain: 'slug standing', text: 'name' },
    'outreach.stage_count': { plain: 'competition unit as_of', text: 'source' },
  },
};
