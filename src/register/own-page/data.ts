import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const ownPageData: DataDeclaration = {
  download: { none: 'Settings of pages' },
  tables: {
    'register.company_settings': { text: 'content' },
  },
};
