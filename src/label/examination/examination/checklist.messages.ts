import { counted } from '#kit/base/grammar.ts';

export const checklistWords = {
  title: { fr: 'Réponses et pièces', en: 'Answers and documents' },
  tick: { fr: 'Cochez ce qui manque ou doit être complété', en: 'Tick what is missing or needs more' },
  blank: { fr: 'Non fourni', en: 'Not provided' },
  blanks: {
    fr: (blank: number, all: number) =>
      `${counted(blank, 'fr', 'élément laissé vide', 'éléments laissés vides')} sur ${all}.`,
    en: (blank: number, all: number) => `${counted(blank, 'en', 'item')} left blank out of ${all}.`,
  },
  whole: { fr: 'Lire toute la réponse', en: 'Read the whole answer' },
} as const;
