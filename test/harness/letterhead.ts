import sharp from 'sharp';
import type { Letterhead } from '#kit/pdf/pdf-document.ts';

const background = { r: 20, g: 90, b: 160, alpha: 0.8 };
export const sampleLogo = await sharp({ create: { width: 60, height: 40, channels: 4, background } })
  .png()
  .toBuffer();

/** A fictitious council's. */
export const sampleLetterhead: Letterhead = {
  logo: sampleLogo,
  above: 'République française\nDépartement de l’Exemple',
  name: 'Métropole du Val fictif',
  address: '1 place du Conseil\n00000 Valfictif',
  contact: 'assemblees@example.org',
  footer: 'SIRET 000 000 000 00000',
};
