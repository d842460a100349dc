import type { PublicPages } from '#kit/http/public-pages.ts';

export const peoplePages: PublicPages = {
  notIndexed: [
    '/boite-locale',
    '/connexion',
    '/connexion/envoi',
    '/connexion/oidc',
    '/connexion/oidc/retour',
    '/entrer-comme',
    '/sortie/oidc',
  ],
};
