import { counted } from '#kit/base/grammar.ts';
import { shortlistMax } from './rules.ts';

export const shortlistWords = {
  title: { fr: 'Ma liste', en: 'Shortlist' },
  add: { fr: 'Ajouter à ma liste', en: 'Add to shortlist' },
  remove: { fr: 'Retirer de ma liste', en: 'Remove from shortlist' },
  full: { fr: `Liste pleine (${shortlistMax})`, en: `Shortlist full (${shortlistMax})` },
  view: { fr: 'Voir ma liste', en: 'View shortlist' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'organisation'),
    en: (count: number) => counted(count, 'en', 'organisation'),
  },
  empty: { fr: 'Votre liste est vide', en: 'Your shortlist is empty' },
  guide: { fr: 'Guide du visiteur et de l’investisseur', en: 'Guide for visitors and investors' },
} as const;
