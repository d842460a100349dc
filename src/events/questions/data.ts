import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const questionsData: DataDeclaration = {
  download: 'evenements/',
  tables: { 'events.questionnaire': { text: 'questionnaire' } },
};
