export const earlierCallWords = {
  start: { fr: 'Partir d’un appel précédent', en: 'Start from an earlier call' },
  copied: { fr: 'Copie de « {text} »', en: 'Copy of “{text}”' },
  whatIsCopied: {
    fr: 'Ses règles, son questionnaire, sa grille de notation, les questions de ses rapports et ses indicateurs sont repris. Donnez un titre et des dates, et relisez la présentation. Le règlement joint et les jurés ne sont pas repris.',
    en: 'Its rules, questionnaire, scoring grid, report questions and indicators are copied. Enter a title and dates, and check the description. The attached rules document and the jurors are not copied.',
  },
  budget: { fr: 'Fonds du nouvel appel : {text}.', en: 'Fund of the new call: {text}.' },
  otherBudget: { fr: 'Choisir un autre fonds', en: 'Choose another fund' },
} as const;
