import type { PublicPages } from '#kit/context/public-pages.ts';

export const credentialPages: PublicPages = {
  details: ['/attestations', '/attestations/:holder', '/attestations/cohortes/:slug'],
};
