import { counted } from '#kit/base/grammar.ts';

export const differenceWords = {
  added: { fr: 'ajouté', en: 'added' },
  removed: { fr: 'retiré', en: 'removed' },
  endOf: { fr: 'fin', en: 'end' },
  counts: {
    fr: (added: number, removed: number) =>
      `${counted(added, 'fr', 'mot ajouté', 'mots ajoutés')}, ${counted(removed, 'fr', 'mot retiré', 'mots retirés')}`,
    en: (added: number, removed: number) => `${counted(added, 'en', 'word')} added, ${removed} removed`,
  },
} as const;
