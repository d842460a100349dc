export const words = {
  tool: { fr: 'Sélection des champions', en: 'Champion selection' },
  cohorts: { fr: 'Palmarès et objectifs', en: 'Cohorts and goals' },
  editions: { fr: 'Éditions nationales', en: 'National editions' },
  title: { fr: 'Titre', en: 'Title' },
  company: { fr: 'Entreprise', en: 'Company' },
  track: { fr: 'Catégorie', en: 'Category' },
  source: { fr: 'Source', en: 'Source' },
  asOf: { fr: 'Date de référence', en: 'Reference date' },
  year: { fr: 'Dernier exercice clos', en: 'Last completed financial year' },
  version: { fr: 'Version des critères de choix', en: 'Version of the criteria' },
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
  FIELD_VALUE: { fr: '{text}', en: '{text}' },
  EQUALS_ONLY_FIELD: {
    fr: 'Pour ce champ, choisissez « égal à ».',
    en: 'For this field, choose “equal to”.',
  },
  EQUALS_ONLY_LIST: {
    fr: 'Pour une liste de valeurs, choisissez « égal à ».',
    en: 'For a list of values, choose “equal to”.',
  },
  UNKNOWN_FACT: {
    fr: 'La donnée « {text} » n’existe pas. Choisissez dans la liste.',
    en: 'There is no data field named “{text}”. Choose one from the list.',
  },
  PERIOD_INVALID: {
    fr: 'Saisissez un nombre d’années (1 à 30) ou une année de départ, comme 2023.',
    en: 'Enter a number of years (1 to 30) or a starting year, such as 2023.',
  },
  PERIOD_UNUSED: {
    fr: 'Laissez la période vide pour cette donnée.',
    en: 'Leave the period blank for this data field.',
  },
  NUMBER_INVALID: {
    fr: 'Saisissez un nombre à six décimales au plus, par exemple 25, 1 500 000 ou 1,5 M.',
    en: 'Enter a number with at most six decimals, for example 25, 1,500,000 or 1.5 M.',
  },
  WRONG_UNIT: {
    fr: 'Utilisez l’unité de la donnée choisie. Les devises ne sont pas converties.',
    en: 'Use the unit of the chosen data field. Currencies are not converted.',
  },
  YES_OR_NO: { fr: 'Saisissez oui ou non.', en: 'Enter yes or no.' },
  EQUALS_ONLY: {
    fr: 'Pour une donnée de type oui/non, choisissez « égal à ».',
    en: 'For a yes/no field, choose “equal to”.',
  },
  SOURCES_DIFFER: {
    fr: 'Indiquez une source différente pour chacun des deux seuils.',
    en: 'Enter a different source for each of the two thresholds.',
  },
  NEEDS_RANKING: {
    fr: 'Choisissez d’abord la donnée à utiliser pour le classement.',
    en: 'First choose the data field to rank companies by.',
  },
  YEAR_AFTER_DATE: {
    fr: 'L’exercice ne peut pas être postérieur à la date de référence.',
    en: 'The financial year cannot be later than the reference date.',
  },
  NO_ANSWER: { fr: 'Évaluez au moins un critère.', en: 'Assess at least one criterion.' },
  TOO_MANY_TRACKS: {
    fr: 'Vous pouvez créer {text} catégories au plus.',
    en: 'You can have up to {text} categories.',
  },
  RESULT_CHANGED: {
    fr: 'La sélection a changé depuis l’affichage de cette page. Vérifiez la liste, puis publiez de nouveau.',
    en: 'The selection has changed since this page was shown. Check the list, then publish again.',
  },
  HOLDERS_CHANGED: {
    fr: 'La liste des territoires qui utilisent ce SIREN a changé. Vérifiez-la, puis choisissez de nouveau.',
    en: 'The list of territories using this SIREN has changed. Check it, then choose again.',
  },
  NOBODY_SELECTED: {
    fr: 'Aucune entreprise n’est retenue : il n’y a rien à publier.',
    en: 'No company is selected, so there is nothing to publish.',
  },
  DATE_TO_COME: {
    fr: 'La date de référence ({day}) est dans le futur.',
    en: 'The reference date ({day}) is in the future.',
  },
  TITLE_TAKEN: { fr: 'Un palmarès porte déjà ce titre.', en: 'A cohort already has this title.' },
  ALREADY_WITHDRAWN: { fr: 'Le retrait est déjà enregistré.', en: 'The withdrawal is already recorded.' },
  DEADLINE_TOO_EARLY: {
    fr: 'L’échéance doit être postérieure à l’année de départ.',
    en: 'The deadline must be after the starting year.',
  },
  URL_INVALID: {
    fr: 'Saisissez un lien qui commence par http:// ou https://.',
    en: 'Enter a link that starts with http:// or https://.',
  },
} as const;

export type Refusal = keyof typeof refusals;
