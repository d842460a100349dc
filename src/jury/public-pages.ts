import type { PublicPages } from '#kit/context/public-pages.ts';

export const juryPages: PublicPages = {
  notIndexed: ['/evaluation'],
};
