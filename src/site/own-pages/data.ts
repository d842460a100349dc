import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const ownPagesData: DataDeclaration = {
  download: 'pages.csv',
  tables: {
    'site.page_address': { plain: 'address' },
  },
};
