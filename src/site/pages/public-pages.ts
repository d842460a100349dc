import type { PublicPages } from '#kit/context/public-pages.ts';

export const sitePages: PublicPages = {
  fixed: [
    { path: '/accessibilite', section: '/', title: { fr: 'Accessibilité', en: 'Accessibility' } },
    { path: '/contact', section: '/', title: { fr: 'Contact', en: 'Contact' } },
    { path: '/mentions-legales', section: '/', title: { fr: 'Mentions légales', en: 'Legal notice' } },
    { path: '/confidentialite', section: '/', title: { fr: 'Confidentialité', en: 'Privacy' } },
  ],
  notIndexed: ['/recherche'],
};
