import { counted } from '#kit/base/grammar.ts';

/** What is said of the activities of legal units, one nomenclature at a time. */
export const activityWords = {
  title: { fr: 'Activités des unités légales', en: 'Activities of legal entities' },
  lead: {
    fr: 'L’activité principale attribuée par l’INSEE à chaque organisation (unité légale). Ce code ne détermine pas l’appartenance à l’écosystème.',
    en: 'The main activity code that INSEE assigns to each organisation’s legal entity. This code does not determine who belongs to the ecosystem.',
  },
  one: {
    fr: 'Choisissez une nomenclature : une même lettre peut désigner des activités différentes dans chacune.',
    en: 'Choose a classification: the same letter can mean a different activity in each.',
  },
  nomenclatures: { fr: 'Nomenclatures', en: 'Classifications' },
  rev2: { fr: 'NAF rév. 2 (2008)', en: 'NAF rev. 2 (2008)' },
  naf2025: { fr: 'NAF 2025 (en vigueur le 1er janvier 2027)', en: 'NAF 2025 (in force from 1 January 2027)' },
  coverage: {
    fr: (known: string, listed: string) => `Organisations dont le code est connu : ${known} sur ${listed}.`,
    en: (known: string, listed: string) =>
      `Code known for ${known} of ${counted(listed, 'en', 'organisation')}.`,
  },
  sections: { fr: 'Sections', en: 'Sections' },
  all: { fr: 'Toutes les sections', en: 'All sections' },
  noSection: { fr: 'sans section', en: 'no section' },
  empty: { fr: 'Aucun code dans cette nomenclature', en: 'No codes in this classification' },
  emptyWhy: {
    fr: 'Les codes s’affichent une fois que l’équipe a importé le répertoire Sirene et enregistré ses données.',
    en: 'Codes appear once the team has imported the Sirene business register and saved its data.',
  },
} as const;
