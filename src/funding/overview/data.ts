import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { fundingFiles } from './download.page.ts';

export const overviewData: DataWithFiles = {
  tables: {},
  territoryFiles: {
    contents: {
      fr: 'financements/ : vos demandes de financement, avec leurs pièces, échanges, courriers et conventions',
      en: 'financements/: your funding applications, with their attachments, messages, letters and agreements',
    },
    write: fundingFiles,
  },
};
