// The questionnaire that a new grant call starts with.
import type { Questionnaire } from '#kit/questionnaire/definition.ts';

/** Its keys are above the row numbers of the call's form. */
export const readyQuestionnaire: Questionnaire = {
  items: [
    {
      key: '101',
      kind: 'question',
      type: 'long',
      required: true,
      label: { fr: 'Qu’apporte votre projet de nouveau ?', en: 'What is new about your project?' },
    },
    {
      key: '102',
      kind: 'question',
      type: 'long',
      required: true,
      label: {
        fr: 'Qui sont vos clients et vos concurrents ?',
        en: 'Who are your customers and your competitors?',
      },
    },
    {
      key: '103',
      kind: 'question',
      type: 'long',
      required: true,
      label: { fr: 'Qui mène le projet ?', en: 'Who is running the project?' },
      hint: { fr: 'Le rôle et l’expérience de chacun.', en: 'Each person’s role and experience.' },
      companyField: 'representative',
    },
    {
      key: '104',
      kind: 'question',
      type: 'long',
      required: true,
      label: {
        fr: 'Quelles sont les étapes du projet, et à quoi servira l’aide ?',
        en: 'What are the project’s stages, and what will the funding pay for?',
      },
    },
    {
      key: '105',
      kind: 'question',
      type: 'file',
      required: false,
      label: { fr: 'Présentation du projet', en: 'Pitch deck' },
    },
  ],
  rules: [],
  lastKey: 105,
};
