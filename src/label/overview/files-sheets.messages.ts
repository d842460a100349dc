// Programs read these headings: add to them, and never reword one.
export const sheetWords = {
  answers: { fr: 'Réponses rédigées', en: 'Written answers' },
  question: { fr: 'Question', en: 'Question' },
  answer: { fr: 'Réponse', en: 'Answer' },
  whyBlank: { fr: 'Motif de l’absence de réponse', en: 'Reason for no answer' },
  figures: { fr: 'Chiffres', en: 'Figures' },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  value: { fr: 'Valeur', en: 'Value' },
  asGiven: { fr: 'Valeur déclarée', en: 'Value as stated' },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  date: { fr: 'Date', en: 'Date' },
  source: { fr: 'Source', en: 'Source' },
} as const;
