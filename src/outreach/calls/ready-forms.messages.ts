// The questionnaire that a new call for places starts with.
import type { Questionnaire } from '#kit/questionnaire/definition.ts';

const mayBePublished = {
  fr: 'Si votre candidature est retenue, ce texte pourra figurer sur la page publique de votre entreprise.',
  en: 'If you are selected, this text may appear on your company’s public page.',
};

export const readyQuestionnaire: Questionnaire = {
  items: [
    {
      key: '1',
      kind: 'question',
      type: 'long',
      required: true,
      label: { fr: 'Que fait votre entreprise ?', en: 'What does your company do?' },
      hint: mayBePublished,
      companyField: 'summary_fr',
    },
    {
      key: '2',
      kind: 'question',
      type: 'long',
      required: true,
      label: { fr: 'Quels résultats avez-vous obtenus ?', en: 'What have you achieved so far?' },
      hint: {
        fr: 'Clients, produits lancés, partenariats, prix.',
        en: 'Customers, products launched, partnerships, prizes.',
      },
    },
    {
      key: '3',
      kind: 'question',
      type: 'long',
      required: true,
      label: {
        fr: 'Qu’attendez-vous de cette sélection ?',
        en: 'What do you hope to gain from being selected?',
      },
    },
    {
      key: '4',
      kind: 'question',
      type: 'link',
      required: false,
      label: { fr: 'Site web', en: 'Website' },
      companyField: 'website',
    },
    {
      key: '5',
      kind: 'question',
      type: 'file',
      required: false,
      label: { fr: 'Présentation de l’entreprise', en: 'Pitch deck' },
    },
  ],
  rules: [],
  lastKey: 5,
};

/** The same with two figures that the company's page fills in. The turnover is that of the year before `today`. */
export function readyQuestionnaireOn(today: string): Questionnaire {
  const year = Number(today.slice(0, 4)) - 1;
  const optional = { kind: 'question', required: false } as const;
  return {
    ...readyQuestionnaire,
    items: [
      ...readyQuestionnaire.items,
      {
        ...optional,
        key: '6',
        type: 'integer',
        min: '0',
        label: { fr: 'Effectif actuel', en: 'Current headcount' },
        companyField: 'current_headcount',
      },
      {
        ...optional,
        key: '7',
        type: 'amount',
        label: { fr: `Chiffre d’affaires ${year}`, en: `Turnover in ${year}` },
        companyField: 'turnover',
        companyYear: year,
      },
    ],
    lastKey: 7,
  };
}

/** For a mission: the English pitch follows the first question. It is optional, so that a post without it is still accepted. */
export function withEnglishPitch(questionnaire: Questionnaire): Questionnaire {
  const lastKey = questionnaire.lastKey + 1;
  const items = questionnaire.items.toSpliced(1, 0, {
    key: String(lastKey),
    kind: 'question',
    type: 'long',
    required: false,
    label: {
      fr: 'Votre entreprise en deux phrases, en anglais',
      en: 'Your company in two sentences, in English',
    },
    hint: mayBePublished,
    companyField: 'summary_en',
  });
  return { ...questionnaire, items, lastKey };
}
