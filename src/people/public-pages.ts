import type { PublicPages } from '#kit/context/public-pages.ts';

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
