/** What is said of how old the facts of a profile are, and of looking at them again. */
export const reviewWords = {
  title: { fr: 'Organisations à revoir', en: 'Organisations to review' },
  lead: {
    fr: 'Ces organisations n’ont pas été mises à jour ni confirmées depuis longtemps.',
    en: 'These organisations have not been updated or confirmed for a long time.',
  },
  rule: {
    fr: (months: string) => `Délai sans mise à jour ni confirmation, en mois : ${months}.`,
    en: (months: string) => `Months allowed without an update or confirmation: ${months}.`,
  },
  emptyTitle: { fr: 'Aucune organisation à revoir', en: 'No organisations to review' },
  emptyWhy: {
    fr: 'Toutes les organisations ont été mises à jour ou confirmées récemment.',
    en: 'All organisations were updated or confirmed recently.',
  },
  all: { fr: 'Tous les types', en: 'All types' },
  byKind: { fr: 'Par type d’organisation', en: 'By type of organisation' },
  caption: {
    fr: 'Organisations à revoir, la plus ancienne d’abord',
    en: 'Organisations to review, oldest first',
  },
  colActor: { fr: 'Organisation', en: 'Organisation' },
  colKind: { fr: 'Type', en: 'Type' },
  colDay: { fr: 'Dernière mise à jour', en: 'Last updated' },
  colDo: { fr: 'Revoir', en: 'Review' },
  never: { fr: 'jamais', en: 'never' },
  look: { fr: 'Revoir', en: 'Review' },
  confirmed: {
    fr: (day: string) => `Dernière mise à jour ou confirmation le ${day}.`,
    en: (day: string) => `Last updated or confirmed on ${day}.`,
  },
  neverConfirmed: {
    fr: 'Date de mise à jour non connue.',
    en: 'Date of last update not known.',
  },
  toReview: { fr: 'à revoir', en: 'needs review' },
  toReviewWhy: {
    fr: (months: number) => `Ces informations ont plus de ${months} mois et sont à vérifier.`,
    en: (months: number) => `This information is over ${months} months old and should be checked.`,
  },
  activity: { fr: 'Activité de l’unité légale', en: 'Activity of the legal unit' },
  readIn: {
    fr: (edition: string, day: string) => `source : ${edition}, ${day}`,
    en: (edition: string, day: string) => `source: ${edition}, ${day}`,
  },
  claim: { fr: 'Corriger ou revendiquer cette page', en: 'Correct or claim this page' },
  confirmTitle: {
    fr: (name: string) => `Vérifier l’organisation : ${name}`,
    en: (name: string) => `Check the organisation: ${name}`,
  },
  confirmShort: { fr: 'Vérifier l’organisation', en: 'Check the organisation' },
  confirmLead: {
    fr: 'Vérifiez les informations ci-dessous. Si elles sont à jour, indiquez la source consultée et confirmez.',
    en: 'Check the information below. If it is up to date, enter the source you used and confirm.',
  },
  factsCaption: { fr: 'Informations de l’organisation', en: 'Information about the organisation' },
  colFact: { fr: 'Champ', en: 'Field' },
  colValue: { fr: 'Valeur', en: 'Value' },
  colRead: { fr: 'Consultée le', en: 'Checked on' },
  lookedAt: { fr: 'Source consultée', en: 'Source checked' },
  lookedAtHint: {
    fr: 'Par exemple : site de l’organisation, mentions légales. N’indiquez pas de nom de personne.',
    en: 'For example: the organisation’s website, its legal notice. Do not name a person.',
  },
  url: { fr: 'Adresse web', en: 'Web address' },
  confirm: { fr: 'Confirmer l’organisation', en: 'Confirm the organisation' },
  wrong: {
    fr: 'Voir les valeurs et leurs sources',
    en: 'See the values and their sources',
  },
  past: { fr: 'Confirmations', en: 'Confirmations' },
  pastLine: {
    fr: (day: string, what: string) => `${day} : ${what}`,
    en: (day: string, what: string) => `${day}: ${what}`,
  },
  undo: { fr: 'Annuler cette confirmation', en: 'Undo this confirmation' },
} as const;

export const reviewRefusals = {
  LOOKED_AT_REQUIRED: {
    fr: 'Saisissez la source que vous avez consultée.',
    en: 'Enter the source that you checked.',
  },
  TEXT_TOO_LONG: { fr: '500 caractères au plus.', en: '500 characters at most.' },
  URL_INVALID: {
    fr: 'Saisissez une adresse commençant par http:// ou https://.',
    en: 'Enter a link that starts with http:// or https://.',
  },
} as const;
