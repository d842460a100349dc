import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const factsData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  tables: {
    'funding.fact_sheet': { plain: 'slug kind', text: 'name facts' },
    'funding.fact_sheet_revision': { plain: 'slug', text: 'name facts' },
  },
};
