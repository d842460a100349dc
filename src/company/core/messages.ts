export const companyWords = {
  title: { fr: 'Mon entreprise', en: 'My company' },
  home: { fr: 'Accueil', en: 'Home' },
  history: { fr: 'Historique', en: 'History' },
  others: { fr: 'Vos autres entreprises :', en: 'Your other companies:' },
} as const;
