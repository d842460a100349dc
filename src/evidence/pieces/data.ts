import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deleteExpiredFiles } from './retention.actions.ts';

export const piecesData: DataDeclaration = {
  purpose: 'publishing',
  download: 'candidatures/',
  tables: {
    'evidence.piece': {
      plain: 'subject slot media_type sha256',
      text: 'filename',
      authors: { label: 'added_by' },
      onlyDescribesFiles: true,
      files: {
        hashes: ['sha256'],
        where: 'not exists (select from evidence.piece_deletion where piece_id = id)',
        withdrawn: 'exists (select from evidence.piece_withdrawal where piece_id = id)',
        isRequired: true,
        name: { fr: ['pièce jointe', 'pièces jointes'], en: ['attachment', 'attachments'] },
      },
    },
    'evidence.piece_deletion': { onlyDescribesFiles: true },
    'evidence.piece_withdrawal': {
      text: 'reason',
      authors: { label: 'withdrawn_by' },
      onlyDescribesFiles: true,
    },
  },
  retention: [{ name: 'files', run: deleteExpiredFiles }],
};
