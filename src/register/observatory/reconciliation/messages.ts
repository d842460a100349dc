/** What the reconciliation API says. */
export const reconciliationWords = {
  acteurs: { fr: 'Acteurs du registre (Totem)', en: 'Organisations in the directory (Totem)' },
  siren: { fr: 'Unités légales importées, SIREN (Totem)', en: 'Legal units known here, SIREN (Totem)' },
  NOT_JSON: {
    fr: (field: string) => `Le champ « ${field} » n’est pas du JSON lisible.`,
    en: (field: string) => `The field "${field}" is not readable JSON.`,
  },
  BAD_QUERY: {
    fr: (field: string, where: string) =>
      `Le champ « ${field} » ne respecte pas le format de l’API de réconciliation 0.2 : ${where}. Une requête doit contenir « query » ou au moins une propriété. Seules les clés query, type, type_strict, limit et properties sont acceptées.`,
    en: (field: string, where: string) =>
      `The field "${field}" does not follow the format of the reconciliation API 0.2: ${where}. A query must contain "query" or at least one property. Only the keys query, type, type_strict, limit and properties are allowed.`,
  },
  NOTHING_ASKED: {
    fr: 'Envoyez un formulaire avec le champ « queries » ou « extend ».',
    en: 'Send a form with the field "queries" or "extend".',
  },
  BATCH_TOO_LARGE: {
    fr: (given: number, most: number) =>
      `Ce lot contient ${given} requêtes, pour un maximum de ${most}. Envoyez-les en plusieurs fois.`,
    en: (given: number, most: number) =>
      `This batch has ${given} queries; the limit is ${most}. Split it into smaller batches.`,
  },
  EXTEND_TOO_LARGE: {
    fr: (given: number, most: number) =>
      `Ce lot contient ${given} lignes, pour un maximum de ${most}. Envoyez-les en plusieurs fois.`,
    en: (given: number, most: number) =>
      `This batch has ${given} rows; the limit is ${most}. Split it into smaller batches.`,
  },
  TOO_MANY_VALUES: {
    fr: (most: number) => `Ce lot contient ou demande plus de ${most} valeurs. Envoyez-le en plusieurs fois.`,
    en: (most: number) =>
      `This batch has or asks for more than ${most} values. Split it into smaller batches.`,
  },
  TOO_MANY_UNITS: {
    fr: 'Le répertoire importé est trop volumineux pour ce service : réduisez-le avec « totem register import --replace --department », ou utilisez « totem register match ».',
    en: 'The imported Sirene data is too large for this service: reduce it with "totem register import --replace --department", or use "totem register match".',
  },
  UNKNOWN_ENTITY: {
    fr: 'Aucune entité ne porte cet identifiant ici.',
    en: 'No entity has this identifier.',
  },
  kind: { fr: 'Type', en: 'Type' },
  commune: { fr: 'Commune', en: 'Town' },
  summary: { fr: 'Activité', en: 'Activity' },
  source: { fr: 'Source', en: 'Source' },
  legalName: { fr: 'Dénomination', en: 'Legal name' },
  knownAs: { fr: 'Aussi connue comme', en: 'Also known as' },
  state: { fr: 'État', en: 'Status' },
  active: { fr: 'active', en: 'active' },
  ceased: { fr: 'cessée', en: 'ceased' },
  partial: {
    fr: 'Diffusion partielle : adresse et sigle masqués à la demande de cette unité.',
    en: 'Partly confidential: address and acronym hidden at this organisation’s request.',
  },
  unknown: { fr: 'non connu', en: 'not known' },
  profile: { fr: 'Voir l’organisation', en: 'See the organisation' },
  directory: {
    fr: 'Voir dans l’Annuaire des entreprises',
    en: 'View in the French business directory (Annuaire des entreprises)',
  },
} as const;
