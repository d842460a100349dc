import type { Said } from '#kit/base/i18n.ts';
import { linkWords } from '../links/messages.ts';
import type { MatchState } from '../model/match-state.rules.ts';
import { answerRefusals, questionWords } from './question.messages.ts';

/** What a profile says of its legal units, and the form that adds one. */
export const unitLinkWords = {
  title: { fr: 'Unités légales', en: 'Legal units' },
  lead: {
    fr: 'Les unités légales (SIREN) liées à cette organisation. Chaque lien est daté et peut être annulé.',
    en: 'The legal units (SIREN) linked to this organisation. Each link is dated and can be undone.',
  },
  caption: { fr: 'Liens avec des unités légales (SIREN)', en: 'Links with legal units (SIREN)' },
  colUnit: { fr: 'Unité légale', en: 'Legal unit' },
  colState: { fr: 'Dans le répertoire Sirene', en: 'In the SIRENE register' },
  colHow: { fr: 'Méthode de liaison', en: 'How the link was made' },
  colDates: { fr: 'Période', en: 'Period' },
  gone: {
    fr: 'absente du répertoire ou non diffusible',
    en: 'no longer in the SIRENE register, or not public',
  },
  closed: {
    fr: 'Une de ces unités a cessé son activité. Le lien est conservé tant que l’équipe ne le modifie pas.',
    en: 'One of these legal units has closed. The link is kept until the team changes it.',
  },
  successors: {
    fr: 'Cette organisation est devenue :',
    en: 'This organisation became:',
  },
  noSuccessor: { fr: 'Aucun successeur n’est connu.', en: 'No successor is known.' },
  decided: {
    fr: (day: string, title: string, edition: string) =>
      `décidé le ${day} d’après : ${title}, édition du ${edition}`,
    en: (day: string, title: string, edition: string) =>
      `decided on ${day}, based on ${title}, edition dated ${edition}`,
  },
  decidedOnline: {
    fr: (day: string, title: string, heard: string) =>
      `décidé le ${day} d’après : ${title}, consultée le ${heard}`,
    en: (day: string, title: string, heard: string) =>
      `decided on ${day}, based on ${title}, accessed on ${heard}`,
  },
  notHere: {
    fr: 'absente du répertoire importé',
    en: 'not in the imported SIRENE data',
  },
  noDates: { fr: 'dates non connues', en: 'dates not known' },
  from: { fr: (date: string) => `depuis ${date}`, en: (date: string) => `from ${date}` },
  until: { fr: (date: string) => `jusqu’à ${date}`, en: (date: string) => `until ${date}` },
  shared: {
    fr: 'Autres organisations liées à cette unité :',
    en: 'Other organisations linked to this SIREN:',
  },
  otherShown: {
    fr: (siren: string) =>
      `La page de l’organisation affiche un autre SIREN (${siren}), issu de l’une de ses sources. Choisissez la valeur à afficher.`,
    en: (siren: string) =>
      `The organisation’s page shows a different SIREN, ${siren}, taken from one of its sources. Choose which value to show.`,
  },
  answerIt: { fr: 'Examiner les SIREN proposés', en: 'Review the suggested SIRENs' },
  add: { fr: 'Lier une unité légale', en: 'Link a legal unit' },
  addTitle: {
    fr: (name: string) => `Lier une unité légale à ${name}`,
    en: (name: string) => `Link a legal unit to ${name}`,
  },
  addLead: {
    fr: 'Une organisation peut avoir plusieurs unités légales, par exemple une association et sa filiale, ou deux SIREN successifs. Indiquez les dates du lien si vous les connaissez.',
    en: 'An organisation can have several legal units, such as an association and its subsidiary, or an old and a new SIREN. Enter the dates of the link if you know them.',
  },
  siren: { fr: 'SIREN', en: 'SIREN' },
  otherSiren: { fr: 'Ou un autre SIREN', en: 'Or another SIREN' },
  sirenHint: questionWords.typedHint,
  fromDate: { fr: 'Depuis', en: 'From' },
  untilDate: { fr: 'Jusqu’à', en: 'Until' },
  dateHint: linkWords.dateHint,
  save: { fr: 'Lier cette unité', en: 'Link this legal unit' },
  undoWhere: {
    fr: 'Annuler un lien depuis la page « Dernières décisions »',
    en: 'Undo a link on the “Latest decisions” page',
  },
} as const;

/** What is answered to whoever asks for the legal unit of an actor that is linked to none. */
export const noUnitWords: Readonly<Record<Exclude<MatchState, 'linked_by_rule' | 'linked_by_team'>, Said>> = {
  not_a_unit: {
    fr: 'N’est pas une unité légale : cette organisation n’a pas son propre SIREN.',
    en: 'Not a legal unit: this organisation has no SIREN of its own.',
  },
  none_of_these: {
    fr: 'L’équipe a écarté toutes les unités légales proposées.',
    en: 'The team rejected all the suggested legal units.',
  },
  no_unit: {
    fr: 'Aucune unité légale trouvée dans le répertoire importé.',
    en: 'No legal unit was found in the imported SIRENE data.',
  },
  to_review: {
    fr: 'Des unités légales sont proposées ; l’équipe n’a pas encore répondu.',
    en: 'Legal units have been suggested. The team has not reviewed them yet.',
  },
  not_asked: {
    fr: 'Le SIREN n’a pas encore été recherché.',
    en: 'Not yet matched with the SIRENE register.',
  },
};

export const unitRefusals = {
  ALREADY_LINKED: {
    fr: 'Cette organisation est déjà liée à cette unité légale.',
    en: 'This organisation is already linked to this legal unit.',
  },
  NOT_A_UNIT_STANDS: {
    fr: 'L’équipe a indiqué que cette organisation n’est pas une unité légale : annulez d’abord cette décision.',
    en: 'The team marked this organisation as not a legal unit. Undo that decision first.',
  },
  TWO_UNITS: {
    fr: 'Vous avez choisi un candidat et saisi un autre SIREN : gardez l’un des deux.',
    en: 'You chose a candidate and also entered a different SIREN. Use one or the other.',
  },
  NOTHING_CHOSEN: { fr: 'Saisissez un SIREN.', en: 'Enter a SIREN.' },
  SIREN_KEY_WRONG: answerRefusals.SIREN_KEY_WRONG,
  NOT_IN_REFERENCE: answerRefusals.NOT_IN_REFERENCE,
  FROM_UNREAD: {
    fr: 'Saisissez une date, par exemple 31/12/2024, 12/2024 ou 2024.',
    en: 'Enter a date, for example 31/12/2024, 12/2024 or 2024.',
  },
  UNTIL_UNREAD: {
    fr: 'Saisissez une date, par exemple 31/12/2024, 12/2024 ou 2024.',
    en: 'Enter a date, for example 31/12/2024, 12/2024 or 2024.',
  },
  DATES_REVERSED: {
    fr: 'La date de fin doit suivre la date de début.',
    en: 'The end date must be after the start date.',
  },
} as const;
