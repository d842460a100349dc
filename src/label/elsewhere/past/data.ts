import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { abandonDraftsWith } from '#kit/imports/stored.ts';

export const pastData: DataDeclaration = {
  purpose: 'labels',
  download: { none: 'The programme office’s or a jury’s records' },
  tables: {
    'label.past_import': {
      plain: 'state file_sha256 added',
      text: 'file_name source choices',
      erasedText: 'file',
    },
    'label.place': { plain: 'department mark' },
  },
  erase: (tx, { addresses }) => abandonDraftsWith(tx, 'label.past_import', addresses),
};
