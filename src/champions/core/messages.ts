export const words = {
  tool: { fr: 'Sélection des champions', en: 'Selecting champions' },
  cohorts: { fr: 'Promotions et objectifs', en: 'Cohorts and goals' },
  editions: { fr: 'Éditions nationales', en: 'National editions' },
  title: { fr: 'Titre', en: 'Title' },
  company: { fr: 'Entreprise', en: 'Company' },
  track: { fr: 'Voie', en: 'Track' },
  source: { fr: 'Source', en: 'Source' },
  asOf: { fr: 'Date de référence', en: 'Reference date' },
  year: { fr: 'Dernier exercice clos', en: 'Last closed financial year' },
  version: { fr: 'Version des règles', en: 'Rule version' },
  unknown: { fr: 'non connu', en: 'not known' },
  yes: { fr: 'oui', en: 'yes' },
  no: { fr: 'non', en: 'no' },
  save: { fr: 'Enregistrer', en: 'Save' },
  edit: { fr: 'Modifier', en: 'Edit' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
} as const;

export const refusals = {
  CHANGED_MEANWHILE: {
    fr: 'Ces règles ont été modifiées entre-temps. Vérifiez-les, puis renvoyez le formulaire.',
    en: 'These rules were changed in the meantime. Check them, then send the form again.',
  },
  UNKNOWN_FACT: {
    fr: 'La donnée « {text} » n’existe pas. Choisissez dans la liste.',
    en: 'There is no fact named “{text}”. Choose from the list.',
  },
  PERIOD_INVALID: {
    fr: 'Donnez un nombre d’années (1 à 30) ou une année de départ, comme 2023.',
    en: 'Give a number of years (1 to 30) or a starting year, such as 2023.',
  },
  PERIOD_UNUSED: { fr: 'Cette donnée ne prend pas de période.', en: 'This fact takes no period.' },
  NUMBER_INVALID: {
    fr: 'Écrivez un nombre à six décimales au plus, par exemple 25, 1 500 000 ou 1,5 M.',
    en: 'Write a number with at most six decimals, for example 25, 1,500,000 or 1.5 M.',
  },
  WRONG_UNIT: {
    fr: 'Cette unité n’est pas celle de la donnée choisie. Aucune devise n’est convertie.',
    en: 'This is not the unit of the chosen fact. No currency is converted.',
  },
  YES_OR_NO: { fr: 'Écrivez oui ou non.', en: 'Write yes or no.' },
  EQUALS_ONLY: {
    fr: 'Pour un oui ou un non, choisissez « égal à ».',
    en: 'For a yes or no, choose “equal to”.',
  },
  SOURCES_DIFFER: {
    fr: 'Deux seuils concurrents demandent chacun sa source.',
    en: 'Two conflicting thresholds each need a source of their own.',
  },
  NEEDS_RANKING: {
    fr: 'Choisissez d’abord la donnée qui classe les entreprises.',
    en: 'First choose the fact that ranks the companies.',
  },
  YEAR_AFTER_DATE: {
    fr: 'L’exercice ne peut pas être postérieur à la date de référence.',
    en: 'The financial year cannot be later than the reference date.',
  },
  NO_ANSWER: { fr: 'Répondez à un critère au moins.', en: 'Answer at least one criterion.' },
  TOO_MANY_TRACKS: { fr: '{text} voies au plus.', en: '{text} tracks at most.' },
  RESULT_CHANGED: {
    fr: 'La sélection a changé depuis l’affichage de cette page. Vérifiez la liste, puis publiez de nouveau.',
    en: 'The selection has changed since this page was shown. Check the list, then publish again.',
  },
  HOLDERS_CHANGED: {
    fr: 'Les territoires qui donnent ce SIREN ont changé. Vérifiez la liste, puis choisissez de nouveau.',
    en: 'The territories that give this SIREN have changed. Check the list, then choose again.',
  },
  NOBODY_SELECTED: {
    fr: 'Aucune entreprise n’est retenue : il n’y a rien à publier.',
    en: 'No company is in: there is nothing to publish.',
  },
  DATE_TO_COME: {
    fr: 'La date de référence ({day}) n’est pas encore arrivée.',
    en: 'The reference date ({day}) has not come yet.',
  },
  TITLE_TAKEN: { fr: 'Une promotion porte déjà ce titre.', en: 'A cohort already has this title.' },
  ALREADY_WITHDRAWN: { fr: 'Le retrait est déjà enregistré.', en: 'The withdrawal is already recorded.' },
  DEADLINE_TOO_EARLY: {
    fr: 'L’échéance doit suivre l’année de départ.',
    en: 'The deadline must follow the starting year.',
  },
  URL_INVALID: {
    fr: 'Donnez une adresse en http:// ou https://.',
    en: 'Give an address in http:// or https://.',
  },
} as const;

export type Refusal = keyof typeof refusals;
