import type { PublicPages } from '#kit/context/public-pages.ts';

export const journalPages: PublicPages = {
  notIndexed: [
    '/journal',
    '/journal/verification',
    '/journal/point-de-controle',
    '/journal/horodatages/:number',
  ],
};
