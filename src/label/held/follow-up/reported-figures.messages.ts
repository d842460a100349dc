export const reportedWords = {
  title: { fr: 'Chiffres du territoire', en: 'The territory’s figures' },
  source: {
    fr: (name: string, day: string) => `Source : ${name}, lu le ${day}`,
    en: (name: string, day: string) => `Source: ${name}, read on ${day}`,
  },
  figure: { fr: 'Chiffre', en: 'Figure' },
  date: { fr: 'Date', en: 'Date' },
  value: { fr: 'Valeur', en: 'Value' },
  definition: { fr: 'Définition', en: 'Definition' },
} as const;
