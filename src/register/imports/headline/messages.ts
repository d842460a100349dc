export const headlineWords = {
  caption: { fr: 'Chiffres publics du territoire', en: 'The territory’s public figures' },
  note: {
    fr: 'Si vous importez le fichier tel qu’il est proposé. Les fonds sont ceux des levées datées et des totaux annuels, sans les totaux levés à ce jour.',
    en: 'If you import the file as suggested. Funds are those of dated rounds and yearly totals. Totals raised to date are not counted.',
  },
  figure: { fr: 'Chiffre', en: 'Figure' },
  before: { fr: 'Aujourd’hui', en: 'Today' },
  after: { fr: 'Après l’import', en: 'After the import' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  jobs: { fr: 'Emplois, au moins', en: 'Jobs, at least' },
  funds: { fr: 'Fonds levés, toutes années', en: 'Funds raised, all years' },
  unknown: { fr: 'non connu', en: 'unknown' },
} as const;
