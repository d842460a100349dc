import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const figuresData: DataDeclaration = {
  purpose: 'publishing',
  download: 'chiffres.csv',
  tables: {
    'register.indicator': {
      plain: 'code measure topic currency kind beside',
      text: 'name_fr name_en definition_fr definition_en counted_fr counted_en unit_fr unit_en',
      authors: { publishing: 'mandate_id' },
    },
    'register.indicator_withdrawal': { authors: { publishing: 'mandate_id' } },
  },
};
