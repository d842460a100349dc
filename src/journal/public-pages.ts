import type { PublicPages } from '#kit/http/public-pages.ts';

export const journalPages: PublicPages = {
  notIndexed: [
    '/journal',
    '/journal/verification',
    '/journal/point-de-controle',
    '/journal/horodatages/:number',
  ],
};
