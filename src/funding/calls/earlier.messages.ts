export const earlierCallWords = {
  start: { fr: 'Partir d’un appel précédent', en: 'Start from an earlier call' },
  copy: { fr: 'Copier pour un nouvel appel', en: 'Copy for a new call' },
  copied: { fr: 'Copie de « {text} »', en: 'Copy of “{text}”' },
  whatIsCopied: {
    fr: 'Ses règles, son questionnaire, les questions de ses rapports et ses indicateurs sont repris. Donnez un titre et des dates, et relisez la présentation. Le règlement joint et le jury ne sont pas repris.',
    en: 'Its rules, questionnaire, report questions and indicators are copied. Enter a title and dates, and check the description. The attached rules document and the jury are not copied.',
  },
  budget: { fr: 'Enveloppe du nouvel appel : {text}.', en: 'Budget of the new call: {text}.' },
  otherBudget: { fr: 'Choisir une autre enveloppe', en: 'Choose another budget' },
} as const;
