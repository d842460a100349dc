import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const pageViewsData: DataDeclaration = {
  tables: {
    'register.page_view': {
      plain: 'month lang kind',
      text: 'path',
      merge: { actor_id: 'holder' },
      download: {
        file: 'frequentation.csv',
        about: { fr: 'Pages vues et livrets, par mois', en: 'Page views and booklets, by month' },
        columns: 'month path actor_id lang kind count',
        territory: 'territory_id',
      },
    },
  },
};
