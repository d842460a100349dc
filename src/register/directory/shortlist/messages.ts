import { counted } from '#kit/base/grammar.ts';
import { shortlistMax } from '#register/community/shortlist-links/rules.ts';

export const shortlistPageWords = {
  request: { fr: 'Demander des mises en relation', en: 'Request introductions' },
  booklet: { fr: 'Télécharger le livret (PDF)', en: 'Download the booklet (PDF)' },
  addMore: { fr: 'Ajouter d’autres organisations', en: 'Add more organisations' },
  clear: { fr: 'Vider la liste', en: 'Clear the shortlist' },
  removed: {
    fr: (count: number) => `${counted(count, 'fr', 'organisation retirée', 'organisations retirées')}.`,
    en: (count: number) => `${counted(count, 'en', 'organisation')} removed.`,
  },
  undo: { fr: 'Annuler', en: 'Undo' },
  cut: {
    fr: `Une liste compte ${shortlistMax} organisations au plus : les suivantes ont été laissées de côté.`,
    en: `A shortlist holds no more than ${shortlistMax} organisations, so the rest were left out.`,
  },
  address: { fr: 'Lien à garder ou à partager', en: 'Link to keep or share' },
  addressHint: {
    fr: 'Ce lien contient toute la liste, que le site n’enregistre pas. Qui l’ouvre peut modifier sa copie sans changer la vôtre.',
    en: 'This link holds the whole list, which the site does not store. Whoever opens it can change their copy without changing yours.',
  },
  emptyHint: {
    fr: 'Ajoutez des organisations depuis l’annuaire, sans créer de compte. Vous pourrez partager la liste, l’imprimer et demander à les rencontrer.',
    en: 'Add organisations from the directory. You need no account. You can then share the list, print it and ask to meet them.',
  },
  browse: { fr: 'Parcourir l’annuaire', en: 'Browse the directory' },
} as const;
