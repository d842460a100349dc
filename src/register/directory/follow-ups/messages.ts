import { counted } from '#kit/base/grammar.ts';

export const followUpWords = {
  title: { fr: 'Rappels', en: 'Follow-ups' },
  miens: { fr: 'Les miens', en: 'Mine' },
  equipe: { fr: 'Mes collègues', en: 'Colleagues' },
  'a-venir': { fr: 'À venir', en: 'Upcoming' },
  more: { fr: 'Reporter ou noter un échange', en: 'Postpone or log a call' },
  givenTo: { fr: (name: string) => `Suivi : ${name}`, en: (name: string) => `Owner: ${name}` },
  inTable: { fr: 'Voir dans le tableau', en: 'Show in the table' },
  today: { fr: 'Aujourd’hui', en: 'Today' },
  overdue: { fr: (day: string) => `En retard : ${day}`, en: (day: string) => `Overdue: ${day}` },
  plannedOn: { fr: (day: string) => `Rappel le ${day}`, en: (day: string) => `Follow-up on ${day}` },
  doneOn: { fr: (day: string) => `Rappel fait le ${day}`, en: (day: string) => `Follow-up done on ${day}` },
  done: { fr: 'Fait', en: 'Done' },
  tomorrow: { fr: 'Demain', en: 'Tomorrow' },
  week: { fr: '+ 1 semaine', en: '+ 1 week' },
  otherDay: { fr: 'Autre date', en: 'Another date' },
  newDay: { fr: 'Nouvelle date', en: 'New date' },
  postpone: { fr: 'Reporter', en: 'Postpone' },
  log: { fr: 'Noter un échange', en: 'Log a call' },
  said: { fr: 'Ce qui a été dit', en: 'What was said' },
  nextDay: { fr: 'Prochain rappel', en: 'Next follow-up' },
  save: { fr: 'Enregistrer', en: 'Save' },
  undo: { fr: 'Annuler', en: 'Undo' },
  undone: { fr: 'Modification annulée.', en: 'Change undone.' },
  notUndone: {
    fr: 'Ce qui a été modifié depuis est conservé.',
    en: 'What has changed since then was kept.',
  },
  ticked: {
    fr: (name: string) => `${name} : rappel fait.`,
    en: (name: string) => `${name}: follow-up done.`,
  },
  postponed: {
    fr: (name: string, day: string) => `${name} : rappel reporté au ${day}.`,
    en: (name: string, day: string) => `${name}: follow-up moved to ${day}.`,
  },
  logged: { fr: (name: string) => `${name} : échange noté.`, en: (name: string) => `${name}: call logged.` },
  nextOn: {
    fr: (day: string) => `Prochain rappel le ${day}.`,
    en: (day: string) => `Next follow-up on ${day}.`,
  },
  stopMail: { fr: 'Arrêter le courriel du matin', en: 'Stop the morning e-mail' },
  startMail: { fr: 'Recevoir le courriel du matin', en: 'Get the morning e-mail' },
} as const;

/** The buttons that save a call and plan the next one. */
export const delayWords = {
  tomorrow: { fr: 'Rappeler demain', en: 'Follow up tomorrow' },
  week: { fr: 'Dans une semaine', en: 'In a week' },
  month: { fr: 'Dans un mois', en: 'In a month' },
} as const;

export const selectionWords = {
  what: { fr: 'Que voulez-vous faire ?', en: 'What do you want to do?' },
  plan: { fr: 'Prévoir un rappel pour chacune', en: 'Plan a follow-up for each' },
  move: { fr: 'Reporter leurs rappels en cours', en: 'Postpone their open follow-ups' },
  assign: { fr: 'Confier leurs rappels en cours à quelqu’un', en: 'Reassign their open follow-ups' },
  done: { fr: 'Marquer leurs rappels en cours comme faits', en: 'Mark their open follow-ups as done' },
} as const;

export const morningWords = {
  subject: {
    fr: (count: number) => `${counted(count, 'fr', 'rappel')} pour aujourd’hui`,
    en: (count: number) => `${counted(count, 'en', 'follow-up')} for today`,
  },
  lead: { fr: 'Voici vos rappels du jour :', en: 'Here are your follow-ups for today:' },
  since: { fr: (day: string) => `prévu le ${day}`, en: (day: string) => `due ${day}` },
  more: {
    fr: (count: number) => `Et ${counted(count, 'fr', 'autre')}.`,
    en: (count: number) => `And ${counted(count, 'en', 'other')}.`,
  },
  open: {
    fr: 'Pour les traiter, ou pour ne plus recevoir ce courriel :',
    en: 'To deal with them, or to stop this e-mail:',
  },
} as const;

export const followUpRefusals = {
  DAY_PAST: { fr: 'Choisissez aujourd’hui ou une date à venir.', en: 'Choose today or a later date.' },
  TWO_DAYS: {
    fr: 'Vous avez saisi une date et choisi un autre délai. Cliquez sur « Enregistrer » pour garder la date, ou effacez-la.',
    en: 'You entered a date and chose another delay. Press “Save” to keep the date, or clear it.',
  },
  FOLLOW_UP_CLOSED: {
    fr: 'Ce rappel a déjà été fait ou supprimé.',
    en: 'This follow-up has already been done or deleted.',
  },
  NONE_OPEN: {
    fr: 'Aucune de ces organisations n’a de rappel en cours.',
    en: 'None of these organisations has an open follow-up.',
  },
} as const;
