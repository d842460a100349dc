export const checkWords = {
  toCheck: { fr: 'À vérifier', en: 'To check' },
  ready: { fr: 'Rien à signaler', en: 'Nothing to report' },
  duplicate: {
    fr: (name: string) => `Doublon probable : ${name}.`,
    en: (name: string) => `Likely duplicate: ${name}.`,
  },
  confidential: {
    fr: (figures: string) => `Sa place repose sur un chiffre confidentiel (${figures}).`,
    en: (figures: string) => `Its place depends on a confidential figure (${figures}).`,
  },
  compare: { fr: 'Comparer', en: 'Compare' },
  elsewhere: {
    fr: (place: string) => `Une source la situe ailleurs : ${place}.`,
    en: (place: string) => `A source places it elsewhere: ${place}.`,
  },
  seeSources: { fr: 'Voir les sources', en: 'See the sources' },
  notLocal: {
    fr: 'Elle n’est pas connue comme basée dans le territoire.',
    en: 'It is not known to be based in the territory.',
  },
  saidEnded: {
    fr: 'Une liste la dit fermée, en faillite ou rachetée.',
    en: 'A list says that it is closed, bankrupt or bought.',
  },
  editClosing: { fr: 'Vérifier sa fin d’activité', en: 'Check its closing date' },
  editTown: { fr: 'Vérifier sa commune', en: 'Check its town' },
  round: {
    fr: (year: number) => `Dernière levée connue en ${year}.`,
    en: (year: number) => `Last known round in ${year}.`,
  },
  turnover: {
    fr: (year: number) => `Le chiffre d’affaires date de ${year}.`,
    en: (year: number) => `The turnover dates from ${year}.`,
  },
  headcount: {
    fr: (year: number) => `L’effectif date de ${year}.`,
    en: (year: number) => `The headcount dates from ${year}.`,
  },
  addFigure: { fr: 'Ajouter un chiffre', en: 'Add a figure' },
  logo: { fr: 'Pas de logo.', en: 'No logo.' },
  noHeadcount: { fr: 'Pas d’effectif.', en: 'No headcount.' },
  french: { fr: 'Pas de texte français.', en: 'No French text.' },
  english: { fr: 'Pas de texte anglais.', en: 'No English text.' },
  outdatedEnglish: { fr: 'Texte anglais à mettre à jour.', en: 'English text out of date.' },
  website: { fr: 'Pas de site web.', en: 'No website.' },
  uncheckedWebsite: {
    fr: 'Site en http://, affiché sans lien.',
    en: 'Its http:// website is shown without a link.',
  },
  address: { fr: 'Pas d’e-mail de contact.', en: 'No contact e-mail.' },
  complete: { fr: 'Compléter', en: 'Fill in' },
  completeAll: { fr: 'Compléter leurs pages en une fois', en: 'Complete their pages in one go' },
} as const;
