import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { discardErasedDocuments } from './erasure.actions.ts';

export const documentsData: DataDeclaration = {
  download: { none: 'Each document is in the folder of its record' },
  tables: {
    'people.issued_document': {
      // `name_ids` only leads an erasure to the file, and is emptied by it.
      plain: 'kind record variant lang format sha256 name_ids',
      files: {
        hashes: ['sha256'],
        where: 'discarded_at is null',
        name: { fr: ['document émis', 'documents émis'], en: ['issued document', 'issued documents'] },
      },
    },
  },
  afterErasure: discardErasedDocuments,
};
