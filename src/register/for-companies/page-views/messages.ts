export const viewWords = {
  byMonth: { fr: 'Par mois', en: 'By month' },
  month: { fr: 'Mois', en: 'Month' },
  fr: { fr: 'Vues en français', en: 'Views in French' },
  en: { fr: 'Vues en anglais', en: 'Views in English' },
  booklets: { fr: 'Livrets téléchargés', en: 'Booklets downloaded' },
  introductions: { fr: 'Mises en relation', en: 'Introductions' },
  notCounted: { fr: 'non compté', en: 'not counted' },
  none: {
    fr: 'Aucune visite comptée pour l’instant. Les vôtres ne comptent pas tant que votre session est ouverte.',
    en: 'No views counted yet. Yours do not count while you are signed in.',
  },
  off: {
    fr: 'Les visites ne sont pas comptées en ce moment.',
    en: 'Views are not being counted at present.',
  },
  how: { fr: 'Ce qui est compté', en: 'What is counted' },
  method: {
    fr: 'Ce site compte chaque affichage d’une page publique et chaque livret en PDF, sans cookie ni adresse IP : ce ne sont pas des visiteurs uniques. Les personnes connectées avec un rôle, les robots connus et les préchargements sont exclus. Les mises en relation sont les demandes transmises à l’entreprise. Les totaux sont mis à jour dans la minute.',
    en: 'This site counts each view of a public page and each PDF booklet, without a cookie or an IP address, so these are not unique visitors. People signed in with a role, known robots and prefetches are left out. Introductions are the requests passed on to the company. Totals are updated within a minute.',
  },
  ofCompany: { fr: 'Visites de votre page', en: 'Views of your page' },
  summary: {
    fr: (month: string, all: string, english: string) => `${all} en ${month}, dont ${english} en anglais`,
    en: (month: string, all: string, english: string) =>
      `${all} in ${month}, including ${english} in English`,
  },
} as const;
