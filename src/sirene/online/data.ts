import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const onlineData: DataDeclaration = {
  download: { none: 'A copy of a public register' },
  tables: {
    'sirene.api_answer': { plain: 'question answer' },
  },
};
