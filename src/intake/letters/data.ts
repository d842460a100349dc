import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const lettersData: DataDeclaration = {
  download: 'modeles.csv',
  tables: {
    'funding.letter_template': { plain: 'kind lang', text: 'title body subject other_subject other_body' },
  },
};
