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
} as const;
