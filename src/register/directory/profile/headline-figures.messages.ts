export const headlineFigureWords = {
  organisations: { fr: 'Organisations', en: 'Organisations' },
  startups: { fr: 'Start-up', en: 'Startups' },
  jobs: { fr: 'Emplois', en: 'Jobs' },
  towns: { fr: 'Communes', en: 'Towns' },
  fromDirectory: { fr: 'selon l’annuaire', en: 'according to the directory' },
  onMap: { fr: 'sur la carte', en: 'on the map' },
  inYear: { fr: (year: number) => `en ${year}`, en: (year: number) => `in ${year}` },
  company: { fr: 'entreprise', en: 'company' },
  companies: { fr: 'entreprises', en: 'companies' },
} as const;
