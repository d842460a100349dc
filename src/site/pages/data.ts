import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const pagesData: DataDeclaration = {
  download: 'site/',
  tables: {
    'site.page_image': {
      plain: 'page sha256',
      files: {
        hashes: ['sha256'],
        name: { fr: ['image de page', 'images de page'], en: ['page image', 'page images'] },
      },
    },
    'site.page_version': { plain: 'page', text: 'content' },
  },
};
