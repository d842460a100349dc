// The questionnaire and the grid that a new grant call starts with.
import type { ReadyCriterion } from '#jury/public.ts';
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

export const readyCriteria: readonly ReadyCriterion[] = [
  {
    name: { fr: 'Innovation', en: 'Innovation' },
    guidance: { fr: 'Ce que le projet apporte de nouveau.', en: 'What is new about the project.' },
    weight: 30,
  },
  {
    name: { fr: 'Marché', en: 'Market' },
    guidance: {
      fr: 'Le besoin, les clients et les concurrents.',
      en: 'The need, customers and competitors.',
    },
    weight: 25,
  },
  {
    name: { fr: 'Équipe', en: 'Team' },
    guidance: { fr: 'Sa capacité à mener le projet.', en: 'Its ability to deliver the project.' },
    weight: 25,
  },
  {
    name: { fr: 'Plan et budget', en: 'Plan and budget' },
    guidance: { fr: 'Des étapes et des coûts réalistes.', en: 'Realistic stages and costs.' },
    weight: 20,
  },
];

export const readyTrack = { fr: 'Tous les projets', en: 'All projects' } as const;
