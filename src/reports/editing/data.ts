import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { reportFiles } from './overview.page.tsx';

const photos = `jsonb_path_query(settings, 'strict $.**.sha256') #>> '{}'`;

export const editingData: DataWithFiles = {
  download: 'rapports/',
  tables: {
    'reports.draft': {
      text: 'settings',
      files: {
        hashes: [photos],
        key: `territory_id, ', ', year`,
        name: {
          fr: ['photo de rapport en brouillon', 'photos de rapport en brouillon'],
          en: ['draft report photo', 'draft report photos'],
        },
      },
    },
    'reports.edition': {
      plain: 'pdf_fr_sha256 pdf_en_sha256 docx_fr_sha256 docx_en_sha256',
      text: 'settings content reason',
      files: {
        hashes: ['pdf_fr_sha256', 'pdf_en_sha256', 'docx_fr_sha256', 'docx_en_sha256', photos],
        name: {
          fr: ['PDF ou photo de rapport', 'PDF ou photos de rapport'],
          en: ['report PDF or photo', 'report PDFs or photos'],
        },
      },
    },
    'reports.withdrawal': { text: 'reason' },
  },
  territoryFiles: {
    contents: {
      fr: 'rapports/ : le PDF de chaque édition de vos rapports annuels',
      en: 'rapports/: the PDF of each edition of your annual reports',
    },
    write: reportFiles,
  },
};
