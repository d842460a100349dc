import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { applicationFiles } from './download.page.ts';

export const overviewData: DataWithFiles = {
  tables: {},
  territoryFiles: {
    contents: {
      fr: 'candidatures/ : les pièces, le brouillon, les versions déposées, les décisions et le suivi de vos candidatures au label',
      en: 'candidatures/: the documents, draft, submitted versions, decisions and follow-up of your label applications',
    },
    write: applicationFiles,
  },
};
