import type { PublicPages } from '#kit/context/public-pages.ts';

export const sirenePages: PublicPages = {
  notIndexed: ['/repertoire', '/repertoire/:siren'],
};
