import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { placeFiles } from './list.page.tsx';

export const reviewData: DataWithFiles = {
  tables: {},
  territoryFiles: {
    contents: {
      fr: 'appels/ : les candidatures à chacun de vos appels aux entreprises',
      en: 'appels/: the applications to each of your calls for companies',
    },
    write: placeFiles,
  },
};
