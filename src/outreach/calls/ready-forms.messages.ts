// The questionnaire that a new call for places starts with.
import type { QuestionItem, Questionnaire } from '#kit/questionnaire/definition.ts';
import { domains } from '#register/public.ts';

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

const cardQuestions: readonly Omit<QuestionItem, 'key' | 'kind' | 'required'>[] = [
  {
    type: 'choice',
    label: { fr: 'Domaine d’activité', en: 'Sector' },
    choices: Object.entries(domains).map(([key, { fr, en }]) => ({ key, label: { fr, en } })),
    companyField: 'domains',
  },
  { type: 'text', label: { fr: 'Commune', en: 'Town' }, companyField: 'commune' },
  {
    type: 'file',
    label: { fr: 'Logo', en: 'Logo' },
    hint: {
      fr: 'En PNG ou en JPEG, si votre page de l’annuaire n’en a pas. Si votre candidature est retenue, il pourra être publié, avec votre domaine et votre commune.',
      en: 'As a PNG or JPEG, unless your page in the directory has one. If you are selected, it may be published, with your sector and town.',
    },
    companyField: 'logo',
  },
];

/** For a mission: what a delegate's card shows. All are optional. */
export function withCardQuestions(questionnaire: Questionnaire): Questionnaire {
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
  const added = cardQuestions.map(
    (one, rank): QuestionItem => ({
      ...one,
      key: String(lastKey + rank + 1),
      kind: 'question',
      required: false,
    }),
  );
  return { ...questionnaire, items: [...items, ...added], lastKey: lastKey + added.length };
}
