import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const savedViewsData: DataDeclaration = {
  download: 'vues.csv',
  tables: {
    'register.saved_view': {
      plain: 'slug picture list_path',
      text: 'name_fr name_en query',
      authors: { publishing: 'author_id' },
    },
    'register.saved_view_withdrawal': {},
  },
};
