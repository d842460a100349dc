import type { PublicPages } from '#kit/context/public-pages.ts';

export const openDataPages: PublicPages = {
  fixed: [
    { path: '/donnees', section: '/', title: { fr: 'Données ouvertes', en: 'Open data' } },
    { path: '/api', section: '/', title: { fr: 'API', en: 'API' } },
  ],
};
