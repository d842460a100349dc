import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const letterheadData: DataDeclaration = {
  download: { none: 'Settings of pages' },
  tables: {
    'people.letterhead': {
      text: 'content',
      files: {
        hashes: [`content ->> 'logo'`],
        key: 'seq',
        name: { fr: ['logo d’en-tête', 'logos d’en-tête'], en: ['letterhead logo', 'letterhead logos'] },
      },
    },
    'people.letterhead_start': {},
  },
};
