import type { Said } from '#kit/base/i18n.ts';
import { deliberationFormWords } from '../deliberations/messages.ts';
import type { PastRefusal } from './rules.ts';
/** The forms that record a past deliberation and a description of the groups. */
export const pastWords = {
  deliberationTitle: { fr: 'Enregistrer une délibération passée', en: 'Record a past resolution' },
  deliberationLead: {
    fr: 'Pour un vote tenu hors de Totem. Laissez vide ce que la source n’indique pas. La délibération est publiée aussitôt. Vous pourrez la compléter ou la retirer.',
    en: 'Use this for a vote held outside Totem. Leave a field blank if the source does not give the information. The resolution is published immediately. You can add to it or withdraw it later.',
  },
  title: { fr: 'Intitulé', en: 'Title' },
  outcome: { fr: 'Résultat', en: 'Result' },
  wording: { fr: 'Libellé du résultat', en: 'Wording of the result' },
  wordingHint: { fr: 'Par exemple : adopté à l’unanimité.', en: 'For example: adopté à l’unanimité.' },
  date: { fr: 'Date du vote', en: 'Date of the vote' },
  notBefore: { fr: 'Si le jour n’est pas connu : après le', en: 'If the exact date is not known: after' },
  notAfter: { fr: 'Et avant le', en: 'And before' },
  counts: { fr: 'Membres et voix', en: 'Members and votes' },
  inferred: { fr: 'nombre déduit, absent de la source', en: 'number inferred, not in the source' },
  debate: { fr: 'Le débat', en: 'The debate' },
  capacity: { fr: 'Qualité du rapporteur', en: 'Rapporteur’s position' },
  presentationMin: {
    fr: 'Durée de la présentation, en minutes',
    en: 'Length of the presentation, in minutes',
  },
  totalMin: { fr: 'Durée totale, en minutes', en: 'Total length, in minutes' },
  position: { fr: 'Position', en: 'Position' },
  positionHint: {
    fr: 'Ce qu’un groupe a dit, d’après la première source.',
    en: 'What a group said, according to the first source.',
  },
  morePositions: { fr: 'Ajouter la position d’un groupe', en: 'Add a group’s position' },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  reservations: { fr: 'Réserves', en: 'Reservations' },
  not_mentioned: { fr: 'Non mentionnée', en: 'Not mentioned' },
  publicMoney: {
    fr: 'Objection sur l’emploi de l’argent public',
    en: 'Objection about the use of public money',
  },
  note: { fr: 'Remarque', en: 'Remark' },
  sourceTitle: { fr: 'Titre du document', en: 'Title of the document' },
  sourceUrl: { fr: 'Lien, s’il est en ligne', en: 'Link, if it is online' },
  moreSources: { fr: 'Ajouter une source', en: 'Add a source' },
  groupsTitle: { fr: 'Décrire les groupes d’après une source', en: 'Describe the groups from a source' },
  groupsLead: {
    fr: 'La description paraît sur la page de l’assemblée, à côté de celles des autres sources. Elle ne change pas la liste des membres.',
    en: 'The description appears on the assembly’s page, next to descriptions from other sources. It does not change the list of members.',
  },
  asOf: { fr: 'Date de référence de la source', en: 'Date the source refers to' },
  groupName: { fr: 'Nom du groupe', en: 'Name of the group' },
  moreGroups: { fr: 'Ajouter un groupe', en: 'Add a group' },
  described: { fr: 'Groupe correspondant dans une autre source', en: 'Matching group in another source' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const pastRefusals: Readonly<Record<PastRefusal, Said>> = {
  DATE_INVALID: deliberationFormWords.DATE_INVALID,
  DATE_FUTURE: deliberationFormWords.DATE_FUTURE,
  PRESENT_OVER_IN_OFFICE: deliberationFormWords.PRESENT_OVER_IN_OFFICE,
  REPRESENTED_OVER_PRESENT: deliberationFormWords.REPRESENTED_OVER_PRESENT,
  VOTERS_OVER_PRESENT: deliberationFormWords.VOTERS_OVER_PRESENT,
  URL_INVALID: deliberationFormWords.URL_INVALID,
  SEATS_DO_NOT_ADD_UP: {
    fr: 'Le total des sièges des groupes doit être égal au nombre de sièges de l’assemblée : {text}.',
    en: 'The groups’ seats must add up to the number of seats in the assembly: {text}.',
  },
  DAY_OR_BOUNDS: {
    fr: 'Saisissez soit la date exacte, soit une période.',
    en: 'Enter either the exact date or a date range.',
  },
  BOUNDS_REVERSED: {
    fr: 'Cette date doit être postérieure à la précédente.',
    en: 'This date must be after the previous one.',
  },
  TOTAL_TOO_SHORT: {
    fr: 'La durée totale comprend la présentation : elle ne peut pas être plus courte.',
    en: 'The total length includes the presentation, so it cannot be shorter than the presentation.',
  },
  OUTCOME_CONTRADICTED: {
    fr: 'Le résultat choisi ne correspond pas aux voix pour et contre.',
    en: 'The selected result does not match the votes for and against.',
  },
};

/** The withdrawal of a past resolution. */
export const withdrawalWords = {
  link: { fr: 'Retirer cette saisie', en: 'Withdraw this entry' },
  lead: {
    fr: 'Pour une erreur de saisie ou un doublon. La délibération ne figurera plus dans les pages, la recherche et les données ouvertes. Son intitulé restera dans la liste des éléments retirés. Vous pourrez la saisir de nouveau avec le même numéro.',
    en: 'Use this for a mistake or a duplicate. The resolution will be removed from pages, search results and open data. Its title will stay in the list of withdrawn items. You can enter it again with the same number.',
  },
  NUMBER_TAKEN: {
    fr: 'Une autre délibération porte le même numéro. Changez son numéro ou retirez-la avant de rétablir celle-ci.',
    en: 'Another resolution has the same number. Change its number or withdraw it before you restore this one.',
  },
} as const;

/** The vote of a council that does not use Totem. */
export const outsideWords = {
  onItsSite: {
    fr: 'Voir la délibération sur le site du territoire',
    en: 'See the resolution on the territory’s site',
  },
  assembly: { fr: 'Nom de l’assemblée', en: 'Name of the council' },
  assemblyHint: {
    fr: 'Par exemple : Conseil communautaire du Pays de…',
    en: 'For example: Conseil communautaire du Pays de…',
  },
  number: { fr: 'Numéro de la délibération', en: 'Resolution number' },
  object: { fr: 'Objet', en: 'Subject' },
  outcome: { fr: 'Résultat', en: 'Result' },
  counts: { fr: 'Nombre de voix (facultatif)', en: 'Number of votes (optional)' },
  lead: {
    fr: 'Ces informations ont été saisies par l’équipe du territoire candidat, d’après la délibération signée.',
    en: 'The applicant’s team entered these details from the signed resolution.',
  },
  file: { fr: 'Télécharger la délibération signée (PDF)', en: 'Download the signed resolution (PDF)' },
  dossier: { fr: 'Voir la candidature', en: 'View the application' },
} as const;
