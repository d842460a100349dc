import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { placeFiles } from './download.page.ts';

export const reviewData: DataWithFiles = {
  tables: {},
  territoryFiles: {
    contents: {
      fr: 'appels/ : les candidatures à chacun de vos appels aux entreprises, avec vos notes, vos échanges et le classement du jury',
      en: 'appels/: the applications to each of your calls for companies, with your notes, your messages and the jury’s ranking',
    },
    write: placeFiles,
  },
};
