import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { abandonDraftsWith } from '#kit/imports/stored.ts';

export const pastData: DataDeclaration = {
  purpose: 'funding',
  download: { none: 'The fund’s records' },
  tables: {
    'funding.imported_award': { plain: 'key' },
    'funding.imported_payment': { plain: 'entry_key' },
    'funding.past_import': {
      plain: 'state file_sha256 added',
      text: 'file_name source choices',
      erasedText: 'file',
    },
  },
  erase: (tx, { addresses }) => abandonDraftsWith(tx, 'funding.past_import', addresses),
};
