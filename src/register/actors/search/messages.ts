import { counted } from '#kit/base/grammar.ts';

/** What is said of the suggestions under the search box, to who sees them and to who hears them. */
export const suggestWords = {
  list: { fr: 'Organisations proposées', en: 'Suggested organisations' },
  also: { fr: (name: string) => `aussi « ${name} »`, en: (name: string) => `also "${name}"` },
  noPlace: { fr: 'commune non connue', en: 'town not known' },
  said: {
    fr: (shown: number, total: string) =>
      `${shown === 1 ? '1 organisation proposée' : `${shown} organisations proposées`} sur ${total}. Appuyez sur la flèche vers le bas pour choisir, ou sur Entrée pour afficher la liste.`,
    en: (shown: number, total: string) =>
      `${shown === 1 ? '1 organisation suggested' : `${shown} organisations suggested`} out of ${total}. Press the down arrow to choose one, or Enter to show the list.`,
  },
  saidNear: {
    fr: (shown: number) =>
      `Aucun résultat exact ; ${shown === 1 ? '1 organisation au nom proche' : `${shown} organisations au nom proche`}.`,
    en: (shown: number) =>
      `No exact match; ${shown === 1 ? '1 organisation with a similar name' : `${shown} organisations with similar names`}.`,
  },
  none: { fr: 'Aucune organisation proposée.', en: 'No suggestions.' },
} as const;

/** Each text speaks of the other language. */
export const languageHintWords = {
  otherLanguage: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'organisation n’est décrite', 'organisations ne sont décrites')} qu’en anglais : essayez le mot anglais.`,
    en: (count: number) =>
      `${counted(count, 'en', 'organisation is', 'organisations are')} described in French only: try the French word.`,
  },
  sectors: { fr: 'Vous pouvez aussi parcourir un domaine :', en: 'You can also browse a sector:' },
} as const;

export const matchWords = {
  partial: { fr: 'Résultats partiels', en: 'Partial matches' },
  partialHint: {
    fr: 'Ils répondent à une partie de la recherche, ou à un sujet voisin. Ils ne sont pas comptés.',
    en: 'These match part of your search, or a related subject. They are not counted.',
  },
  undecided: { fr: 'Distance non connue', en: 'Distance not known' },
  undecidedHint: {
    fr: 'Ces organisations sont peut-être à proximité, mais la position de leur commune, ou de celle que vous cherchez, est approximative. Elles ne sont pas comptées.',
    en: 'These organisations may be nearby, but the position of their town, or of the one you searched for, is approximate. They are not counted.',
  },
  allUndecided: {
    fr: (count: string) => `Voir les ${count} organisations`,
    en: (count: string) => `See all ${count} organisations`,
  },
  place: { fr: 'Lieu', en: 'Place' },
  partialCount: {
    fr: (count: number) => (count < 2 ? `${count} résultat partiel` : `${count} résultats partiels`),
    en: (count: number) => (count === 1 ? '1 partial match' : `${count} partial matches`),
  },
  noFull: { fr: 'Aucun résultat ne répond à toute la recherche.', en: 'Nothing matches the whole search.' },
  wordsOnly: {
    fr: (typed: string) => `Chercher plutôt les mots « ${typed} »`,
    en: (typed: string) => `Search for the words “${typed}” instead`,
  },
} as const;
