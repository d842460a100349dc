/** Words of the sections that present a territory. */
export const highlightWords = {
  totals: { fr: 'Chiffres clés', en: 'Key figures' },
  largestRounds: { fr: 'Les plus grandes levées', en: 'Largest rounds' },
  champions: { fr: 'Nos champions', en: 'Our champions' },
  allChampions: { fr: 'Tous les champions', en: 'All champions' },
  round: { fr: 'Les entreprises qui ont levé le plus de fonds', en: 'Companies that raised the most' },
  headcount: { fr: 'Les principaux employeurs', en: 'Largest employers' },
  listed: { fr: 'Quelques entreprises', en: 'Some of our companies' },
  directory: { fr: 'Tout l’annuaire', en: 'Full directory' },
  map: { fr: 'Sur la carte', en: 'On the map' },
  openMap: { fr: 'Ouvrir la carte', en: 'Open the map' },
  invented: {
    fr: 'Ces entreprises et leurs chiffres sont fictifs.',
    en: 'These companies and their figures are fictitious.',
  },
  rounds: { fr: 'Dernières levées de fonds', en: 'Latest funding rounds' },
  events: { fr: 'Prochains événements', en: 'Upcoming events' },
  agenda: { fr: 'Tout l’agenda', en: 'All events' },
  news: { fr: 'Actualités', en: 'News' },
  allNews: { fr: 'Toutes les actualités', en: 'All news' },
  partners: { fr: 'Nos partenaires', en: 'Our partners' },
  join: { fr: 'Votre entreprise est installée ici ?', en: 'Is your company based here?' },
  joinText: {
    fr: 'Ajoutez-la à l’annuaire pour la faire connaître des investisseurs, des clients et de la presse.',
    en: 'Add it to the directory so that investors, customers and the press can find it.',
  },
  addMine: { fr: 'Ajouter mon entreprise', en: 'Add my company' },
} as const;
