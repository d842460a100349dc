export const overviewWords = {
  title: { fr: 'Les atouts du territoire', en: 'The territory’s strengths' },
  notes: { fr: 'Sources et méthode', en: 'Sources and method' },
  follows: {
    fr: 'La première page reprend les trois premiers constats du territoire, et ses champions.',
    en: 'The first page shows the territory’s first three findings, and its champions.',
  },
  choose: { fr: 'Choisir les constats', en: 'Choose the findings' },
} as const;
