import { formatNumber } from '../base/numbers.ts';

const fr = (count: number): string => formatNumber(count, 'fr');
const en = (count: number): string => formatNumber(count, 'en');

export const lengthWords = {
  limit: {
    fr: (limit: number) => `${fr(limit)} caractères au plus`,
    en: (limit: number) => `Up to ${en(limit)} characters`,
  },
  count: {
    fr: (length: number, limit: number) =>
      `${fr(length)} / ${fr(limit)} caractères${length > limit ? `, soit ${fr(length - limit)} de trop.` : ''}`,
    en: (length: number, limit: number) =>
      `${en(length)} / ${en(limit)} characters${length > limit ? `, ${en(length - limit)} too many.` : ''}`,
  },
  over: { fr: 'Raccourcissez ce texte.', en: 'Shorten this text.' },
} as const;
