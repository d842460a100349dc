export const workSearchWords = {
  title: { fr: 'Dans votre espace', en: 'In your workspace' },
  action: { fr: 'Action', en: 'Action' },
  setting: { fr: 'Réglages', en: 'Settings' },
  event: { fr: 'Événement', en: 'Event' },
  guide: { fr: 'Guide', en: 'Guide' },
  count: {
    fr: (count: number) => `Suggestions : ${count}. Entrée ouvre tous les résultats.`,
    en: (count: number) => `Suggestions: ${count}. Enter opens all the results.`,
  },
} as const;
