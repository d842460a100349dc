export const fundingWords = {
  title: {
    fr: (year: number) => `Levées de fonds de ${year}`,
    en: (year: number) => `Funding rounds in ${year}`,
  },
  largest: { fr: 'Les plus grandes levées', en: 'Largest rounds' },
  byStage: { fr: 'Fonds levés par stade', en: 'Funds raised by stage' },
  companiesByStage: { fr: 'Par stade', en: 'By stage' },
  company: { fr: 'Entreprise', en: 'Company' },
  amount: { fr: 'Montant', en: 'Amount' },
  stage: { fr: 'Stade', en: 'Stage' },
  date: { fr: 'Date', en: 'Date' },
  details: {
    fr: 'Total, définition et sources des levées',
    en: 'Total, definition and sources of the rounds',
  },
} as const;
