export const blockWords = {
  figures: { fr: 'Le territoire en chiffres', en: 'The territory in figures' },
  map: { fr: 'Carte des entreprises', en: 'Map of companies' },
  landscape: { fr: 'Le paysage des organisations', en: 'The landscape of organisations' },
  links: { fr: 'Les liens entre organisations', en: 'The links between organisations' },
  organisations: {
    fr: (by: string) => `Organisations ${by.toLowerCase()}`,
    en: (by: string) => `Organisations ${by.toLowerCase()}`,
  },
  yearly: { fr: (name: string) => `${name}, par année`, en: (name: string) => `${name}, by year` },
  directory: { fr: 'Annuaire du territoire', en: 'The territory’s directory' },
  organisationsDefinition: {
    fr: 'Organisations publiées dans l’annuaire et situées dans le territoire, de tous types, y compris celles qui ont fermé. L’annuaire n’est pas un recensement.',
    en: 'Organisations of every type that the directory lists in the territory, including those that have closed. The directory is not a census.',
  },
  withClosed: {
    fr: 'organisations de tous types, même fermées',
    en: 'organisations of every type, including closed ones',
  },
  activeOnly: { fr: 'entreprises en activité', en: 'active companies' },
  realOnly: { fr: 'entreprises réelles en activité', en: 'real, active companies' },
  townsNote: { fr: 'd’implantation', en: 'where they are based' },
  onMap: {
    fr: (shown: string, all: string) =>
      `La carte en montre ${shown} sur ${all}. Des communes proches y partagent un disque.`,
    en: (shown: string, all: string) =>
      `The map shows ${shown} out of ${all}. Towns that are close share a disc.`,
  },
  otherTowns: { fr: 'Autres communes', en: 'Other towns' },
  unknownTown: { fr: 'Commune non renseignée', en: 'Town not known' },
} as const;
