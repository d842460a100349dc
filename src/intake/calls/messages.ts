import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { NextStep } from './rules.ts';

export const callPageWords = {
  calls: { fr: 'Appels', en: 'Calls' },
  lead: {
    fr: 'Les appels à candidatures, leurs dates et leurs lauréats.',
    en: 'Calls for applications, their dates and their winners.',
  },
  newCall: { fr: 'Nouvel appel', en: 'New call' },
  all: { fr: 'Tous', en: 'All' },
  open: { fr: 'Appels ouverts', en: 'Open calls' },
  underWay: { fr: 'Appels en cours', en: 'Calls under way' },
  toCome: { fr: 'Appels à venir', en: 'Upcoming calls' },
  drafts: { fr: 'Brouillons', en: 'Drafts' },
  past: { fr: 'Appels passés', en: 'Past calls' },
  elsewhere: { fr: 'Ouverts dans les autres territoires', en: 'Open in other territories' },
  none: { fr: 'Aucun appel', en: 'No calls yet' },
  noneHint: {
    fr: 'Un appel reçoit des candidatures, les fait noter par un jury et annonce les lauréats.',
    en: 'A call receives applications, has a jury score them and announces the winners.',
  },
  openFirst: { fr: 'Préparer le premier appel', en: 'Prepare the first call' },
  noneOpen: { fr: 'Aucun appel n’est ouvert en ce moment.', en: 'No call is open at the moment.' },
  seeAll: { fr: 'Tous les appels', en: 'All calls' },
  feed: { fr: 'Suivre les nouveaux appels (flux Atom)', en: 'Follow new calls (Atom feed)' },
  rehearsal: { fr: 'Essai', en: 'Test' },
  opensOn: { fr: (day: string) => `Ouverture : ${day}`, en: (day: string) => `Opens ${day}` },
  closesOn: { fr: (day: string) => `Date limite : ${day}`, en: (day: string) => `Deadline: ${day}` },
  keptOpen: { fr: 'Appel passé, laissé ouvert pour s’exercer', en: 'Past call, kept open for trying out' },
  noDeadline: { fr: 'Sans date limite', en: 'No deadline' },
  opening: { fr: 'Ouverture', en: 'Opening' },
  filing: { fr: 'Dépôt des candidatures', en: 'Submissions' },
  deciding: { fr: 'Examen et décision', en: 'Review and decision' },
  undecided: {
    fr: (count: number) => `${count} sans décision`,
    en: (count: number) => `${count} not decided`,
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'candidature'),
    en: (count: number) => counted(count, 'en', 'application'),
  },
  question: { fr: 'Que gagnent les lauréats ?', en: 'What do the winners get?' },
  newLead: {
    fr: 'Chaque appel part d’un questionnaire et d’une grille de notation prêts à l’emploi, que vous pouvez modifier.',
    en: 'Each call starts with a ready questionnaire and scoring grid, which you can change.',
  },
  overview: { fr: 'Présentation', en: 'Overview' },
  questionnaire: { fr: 'Questionnaire', en: 'Questionnaire' },
  applications: { fr: 'Candidatures', en: 'Applications' },
  jury: { fr: 'Jury', en: 'Jury' },
  decision: { fr: 'Décider', en: 'Decide' },
  copy: { fr: 'Copier pour un nouvel appel', en: 'Copy for a new call' },
  startingForms: {
    fr: 'Voir le questionnaire et la grille de notation',
    en: 'See the questionnaire and the scoring grid',
  },
  grid: { fr: 'Grille de notation', en: 'Scoring grid' },
  gridNote: {
    fr: 'Elle est proposée quand vous constituez le jury. Vous pouvez alors la modifier.',
    en: 'It is offered when you set up the jury. You can change it then.',
  },
  criterion: { fr: 'Critère', en: 'Criterion' },
  weight: { fr: 'Poids', en: 'Weight' },
} as const;

export const nextStepNames: Readonly<Record<NextStep, Said>> = {
  read: { fr: 'Lire les candidatures', en: 'Read the applications' },
  setUpJury: { fr: 'Constituer le jury', en: 'Set up the jury' },
  followScoring: { fr: 'Suivre la notation', en: 'Follow the scoring' },
  decide: { fr: 'Choisir les lauréats', en: 'Choose the winners' },
};
