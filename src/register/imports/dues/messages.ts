import { counted } from '#kit/base/grammar.ts';

export const duesWords = {
  title: { fr: 'Adhésions', en: 'Memberships' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'adhésion'),
    en: (count: number) => counted(count, 'en', 'membership'),
  },
  toStore: {
    fr: (count: number) => `Adhésions à enregistrer : ${count}.`,
    en: (count: number) => `Memberships to record: ${count}.`,
  },
  ofYear: {
    fr: (year: number, paid: number, unpaid: number) =>
      `${year} : ${counted(paid, 'fr', 'payée')}, ${counted(unpaid, 'fr', 'non payée', 'non payées')}.`,
    en: (year: number, paid: number, unpaid: number) => `${year}: ${paid} paid, ${unpaid} not paid.`,
  },
  stored: {
    fr: (count: number) => `Adhésions enregistrées : ${count}.`,
    en: (count: number) => `Memberships recorded: ${count}.`,
  },
  seeMembers: {
    fr: (year: number) => `Voir les adhérents de ${year}`,
    en: (year: number) => `See the members for ${year}`,
  },
  undo: {
    fr: 'Ses adhésions et ses paiements sont retirés aussi. Ceux que vous avez enregistrés depuis restent.',
    en: 'Its memberships and payments are removed too. Those that you have recorded since stay.',
  },
} as const;

export const duesRefusals = {
  DUES_NOT_ALLOWED: {
    fr: 'Votre rôle ne permet pas d’enregistrer des adhésions. Ignorez ces colonnes pour importer le reste.',
    en: 'Your role does not allow you to record memberships. Ignore those columns to import the rest.',
  },
  DUES_OF_TICKED_ROW: {
    fr: 'Rien n’a été importé : une ligne que vous avez cochée touche une autre adhésion. Répondez à la question ci-dessous.',
    en: 'Nothing was imported: a row that you ticked affects another membership. Answer the question below.',
  },
  DUES_QUESTION: {
    fr: 'Les adhésions ont changé depuis vos réponses. Revenez aux colonnes pour répondre à une nouvelle question.',
    en: 'The memberships have changed since you answered. Go back to the columns to answer a new question.',
  },
} as const;
