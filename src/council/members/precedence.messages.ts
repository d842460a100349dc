import type { Said } from '#kit/base/i18n.ts';

export const precedenceWords = {
  title: { fr: 'Vice-présidents et doyen d’âge', en: 'Vice-presidents and eldest member' },
  lead: {
    fr: 'Ces informations facultatives servent à proposer un président de séance quand le président est absent ou n’est pas encore élu.',
    en: 'These optional details are used to suggest who chairs a meeting when the council’s president is away or not yet elected.',
  },
  deputies: {
    fr: 'Vice-présidents, dans l’ordre des nominations',
    en: 'Vice-presidents, in order of appointment',
  },
  moreDeputies: { fr: 'Autres vice-présidents', en: 'More vice-presidents' },
  deputy: { fr: (rank: number) => `Vice-président ${rank}`, en: (rank: number) => `Vice-president ${rank}` },
  nobody: { fr: 'Personne', en: 'Nobody' },
  births: { fr: 'Dates de naissance', en: 'Dates of birth' },
  birthsHint: {
    fr: 'Saisissez seulement les dates de naissance des membres les plus âgés. Seul le secrétariat les voit.',
    en: 'You only need to enter dates of birth for the oldest members. Only the secretariat can see them.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const precedenceRefusals = {
  MEMBER_UNKNOWN: { fr: 'Choisissez un membre en exercice.', en: 'Choose a member in office.' },
  RANKED_TWICE: {
    fr: 'Ce membre a déjà un autre rang.',
    en: 'This member is already listed in another position.',
  },
  BIRTH_INVALID: {
    fr: 'Saisissez une date passée, par exemple 21/03/1950.',
    en: 'Enter a date in the past, such as 1950-03-21.',
  },
} as const satisfies Record<string, Said>;
