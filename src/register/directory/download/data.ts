import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { downloadWords } from './messages.ts';
import { registerFiles } from './page.ts';

export const downloadData: DataWithFiles = {
  download: { none: 'Working state, of no use outside Totem' },
  tables: {
    'register.download': {},
  },
  territoryFiles: { contents: downloadWords.contents, write: registerFiles },
};
