import type { PublicPages } from '#kit/http/public-pages.ts';

export const juryPages: PublicPages = {
  notIndexed: ['/evaluation'],
};
