export type StartStep = 'database' | 'example' | 'year' | 'site';

export const firstStartWords = {
  title: { fr: 'Le site démarre', en: 'The site is starting' },
  lead: {
    fr: 'Ce premier démarrage peut prendre une minute. Les suivants seront plus rapides.',
    en: 'This first start may take a minute. Later ones will be quicker.',
  },
  database: { fr: 'Préparation de la base de données', en: 'Preparing the database' },
  example: { fr: 'Chargement de l’exemple', en: 'Loading the example' },
  year: { fr: 'Ajout d’une année fictive', en: 'Adding a fictitious year' },
  site: { fr: 'Ouverture du site', en: 'Opening the site' },
  took: {
    fr: (step: string, seconds: string) => `  ${step} : ${seconds} s`,
    en: (step: string, seconds: string) => `  ${step}: ${seconds} s`,
  },
  port: {
    fr: (port: number) => `Premier démarrage : une page d’attente répond sur le port ${port}.`,
    en: (port: number) => `First start: a waiting page answers on port ${port}.`,
  },
} as const;
