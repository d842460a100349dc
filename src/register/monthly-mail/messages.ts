import { counted } from '#kit/base/grammar.ts';

export const monthlyWords = {
  subject: {
    fr: (territory: string, companies: string) => `${territory} : ce mois-ci pour ${companies}`,
    en: (territory: string, companies: string) => `${territory}: this month for ${companies}`,
  },
  introductions: { fr: 'Mises en relation', en: 'Introductions' },
  calls: { fr: 'Nouveaux appels', en: 'New calls' },
  events: { fr: 'Prochains événements', en: 'Upcoming events' },
  gaps: { fr: 'Ce qui manque à votre page', en: 'What your page lacks' },
  waiting: {
    fr: (count: number) => `${counted(count, 'fr', 'demande')} en attente de votre réponse`,
    en: (count: number) => `${counted(count, 'en', 'request')} waiting for your answer`,
  },
  until: { fr: (day: string) => `jusqu’au ${day}`, en: (day: string) => `until ${day}` },
  why: {
    fr: 'Vous recevez ce message une fois par mois au plus, car vous avez accès à « Mon entreprise ».',
    en: 'You get this message at most once a month, because you have access to “My company”.',
  },
} as const;
