import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const savedViewsData: DataDeclaration = {
  purpose: 'publishing',
  download: 'vues.csv',
  tables: {
    'register.saved_view': {
      plain: 'slug picture list_path',
      text: 'name_fr name_en query',
      authors: { publishing: 'author_id' },
      download: {
        file: 'vues.csv',
        about: { fr: 'vos vues enregistrées', en: 'your saved views' },
        columns: 'name_fr name_en list_path picture query',
        territory: 'territory_id',
        where: 'id not in (select view_id from register.saved_view_withdrawal)',
      },
    },
    'register.saved_view_withdrawal': {},
  },
};
