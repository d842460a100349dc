import { counted } from '#kit/base/grammar.ts';

export const nationalWords = {
  page: { fr: 'Source et questions', en: 'Source and questions' },
  title: {
    fr: 'Cette liste couvre la France : d’où vient-elle ?',
    en: 'This list covers France. Where is it from?',
  },
  why: {
    fr: 'Totem en tire votre rang et vos spécialités. Donnez son adresse ou sa licence : sinon, ses constats et ses mots-clés restent réservés à l’équipe, et n’iront pas dans un dossier. Ses chiffres sans année seront au plus tard de l’année de la liste.',
    en: 'Totem works out your rank and your specialities from it. Give its address or its licence: otherwise its findings and its tags stay with the team, and cannot go in an application. Its figures without a year are from the list’s year at the latest.',
  },
  inside: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'ligne est', 'lignes sont')} dans votre périmètre. Vous pourrez annuler l’import.`,
    en: (count: number) =>
      `${counted(count, 'en', 'row is', 'rows are')} in your territory. You can undo the import.`,
  },
  import: { fr: 'Importer la liste', en: 'Import the list' },
  findings: { fr: 'Voir les constats', en: 'See the findings' },
  another: { fr: 'Importer une autre liste', en: 'Import another list' },
} as const;
