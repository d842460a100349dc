export const companyWords = {
  title: { fr: 'Mon entreprise', en: 'My company' },
  page: { fr: 'Notre page', en: 'Our page' },
  figures: { fr: 'Nos chiffres', en: 'Our figures' },
  needs: { fr: 'Nos besoins', en: 'Our needs' },
  membership: { fr: 'Adhésion', en: 'Membership' },
  home: { fr: 'Accueil', en: 'Home' },
  people: { fr: 'Notre équipe', en: 'Our team' },
  guide: { fr: 'Guide de l’entreprise', en: 'Guide for a company' },
  history: { fr: 'Historique', en: 'History' },
  others: { fr: 'Vos autres entreprises :', en: 'Your other companies:' },
} as const;
