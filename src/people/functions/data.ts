import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const functionsData: DataDeclaration = {
  purpose: 'publishing',
  download: { none: 'The instance’s public list of institutions' },
  tables: {
    'people.function': { plain: 'function starts ends', text: 'source' },
    'people.public_role': {
      plain: 'starts ends attested',
      personal: 'title_fr title_en source',
      people: { person_id: { kind: 'public_role', erase: 'delete', exported: 'rows' } },
    },
  },
};
