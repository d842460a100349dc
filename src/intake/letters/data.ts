import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const lettersData: DataDeclaration = {
  tables: {
    'funding.letter_template': {
      plain: 'kind lang',
      text: 'title body subject other_subject other_body',
      download: {
        file: 'modeles.csv',
        about: { fr: 'vos modèles de message', en: 'your message templates' },
        columns: 'kind lang title subject body other_subject other_body',
        territory: 'organisation_id',
      },
    },
  },
};
