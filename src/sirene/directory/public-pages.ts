import type { PublicPages } from '#kit/http/public-pages.ts';

export const sirenePages: PublicPages = {
  notIndexed: ['/repertoire', '/repertoire/:siren'],
};
