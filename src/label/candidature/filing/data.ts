import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { depositReceipt } from './receipt.page.ts';

export const filingData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  documents: [depositReceipt],
  tables: {
    'label.deposit': {
      plain: 'sha256 look time_zone',
      text: 'content pieces',
      authors: { label: 'person_id mandate_id' },
      files: {
        hashes: [
          `jsonb_path_query(jsonb_build_array(content -> 'answers', content -> 'cover', content -> 'overview', content -> 'plan', look), 'strict $.**.sha256') #>> '{}'`,
        ],
        name: {
          fr: ['image de dossier déposé', 'images de dossier déposé'],
          en: ['submitted application picture', 'submitted application pictures'],
        },
      },
    },
  },
};
