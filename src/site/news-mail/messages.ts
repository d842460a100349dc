import { de } from '#kit/base/grammar.ts';

export const newsMailWords = {
  subject: {
    fr: (site: string, month: string) => `${site}\u00a0: les nouvelles ${de(month)}`,
    en: (site: string, month: string) => `${site}: news for ${month}`,
  },
  greeting: { fr: 'Bonjour {prenom},', en: 'Hello {first_name},' },
  events: { fr: 'Nos prochains rendez-vous', en: 'Coming up' },
  posts: { fr: 'Nos actualités', en: 'Latest news' },
  closing: { fr: 'À bientôt,', en: 'See you soon,' },
  read: { fr: 'Lire la suite', en: 'Read more' },
  register: { fr: 'S’inscrire', en: 'Register' },
  membersOnly: { fr: 'Réservé aux adhérents', en: 'Members only' },
  open: { fr: 'Voir l’événement', en: 'View the event' },
  openFinding: { fr: 'Voir le graphique', en: 'See the chart' },
  value: {
    fr: (label: string, value: string) => `${label}\u00a0: ${value}`,
    en: (label: string, value: string) => `${label}: ${value}`,
  },
  source: { fr: (name: string) => `Source\u00a0: ${name}`, en: (name: string) => `Source: ${name}` },
} as const;
