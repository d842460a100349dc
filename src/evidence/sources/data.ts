import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const sourcesData: DataDeclaration = {
  download: 'chiffres-du-territoire.json',
  tables: {
    'evidence.source': {
      page: "'/chiffres/gestion/sources/' || id",
      plain: 'key published',
      text: 'publisher title_fr title_en url note_fr note_en',
    },
  },
};
