import { counted } from '#kit/base/grammar.ts';

export const draftingWords = {
  deadline: { fr: (when: string) => `Date limite : ${when}`, en: (when: string) => `Deadline: ${when}` },
  pastDeadline: {
    fr: (when: string) => `Date limite dépassée : ${when}`,
    en: (when: string) => `Deadline passed: ${when}`,
  },
  pages: { fr: 'Pages de cette étape', en: 'Pages of this step' },
  edit: { fr: 'Modifier', en: 'Edit' },
  newComments: {
    fr: (count: number, question: string) =>
      `${counted(count, 'fr', 'nouveau commentaire', 'nouveaux commentaires')} : ${question}`,
    en: (count: number, question: string) => `${counted(count, 'en', 'new comment')}: ${question}`,
  },
  write: {
    fr: (title: string) => `Rédiger le dossier : ${title}`,
    en: (title: string) => `Write the application: ${title}`,
  },
} as const;

export const versionWords = {
  none: { fr: 'Cette réponse n’a pas encore été enregistrée.', en: 'This answer has not been saved yet.' },
  savedAt: { fr: 'Date', en: 'Date' },
  author: { fr: 'Auteur', en: 'Author' },
  between: { fr: 'Enregistrements intermédiaires', en: 'Saves in between' },
  saves: {
    fr: (count: number) => counted(count, 'fr', 'enregistrement'),
    en: (count: number) => counted(count, 'en', 'save'),
  },
  current: { fr: 'Version actuelle', en: 'Current version' },
  title: { fr: (when: string) => `Version du ${when}`, en: (when: string) => `Version of ${when}` },
  changes: { fr: 'Ce qui a changé depuis', en: 'What has changed since' },
  restore: { fr: 'Restaurer cette version', en: 'Restore this version' },
  restoreMeans: {
    fr: 'Le texte actuel restera dans les versions précédentes.',
    en: 'The current text will stay among the earlier versions.',
  },
  STALE: {
    fr: 'La réponse vient d’être modifiée. Relisez ce qui a changé avant de restaurer cette version.',
    en: 'The answer has just been edited. Check what has changed before you restore this version.',
  },
} as const;

export const stageWords = {
  noDeadline: { fr: 'sans date limite connue', en: 'no known deadline' },
  by: { fr: (day: string) => `jusqu’au ${day}`, en: (day: string) => `by ${day}` },
  closed: { fr: (day: string) => `clos le ${day}`, en: (day: string) => `closed on ${day}` },
} as const;

export const homeWords = {
  title: { fr: (title: string) => `Candidature : ${title}`, en: (title: string) => `Application: ${title}` },
  open: { fr: 'Ouvrir le dossier', en: 'Open the application' },
  signed: { fr: 'a signé sa lettre de soutien', en: 'signed a letter of support' },
} as const;
