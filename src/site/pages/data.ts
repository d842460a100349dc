import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { siteFiles } from './download.page.ts';

export const pagesData: DataWithFiles = {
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
  territoryFiles: {
    contents: {
      fr: 'site/ : l’identité de votre site, son accueil et sa présentation',
      en: 'site/: your site’s identity, home page and presentation',
    },
    write: siteFiles,
  },
};
