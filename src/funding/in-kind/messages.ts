export const inKindWords = {
  title: { fr: 'Les apports en nature', en: 'Contributions in kind' },
  lead: {
    fr: 'Locaux, temps de travail ou matériel. Leur valeur est estimée et comptée séparément des aides financières.',
    en: 'Premises, staff time or equipment. Their value is estimated and counted separately from cash awards.',
  },
  sides: { fr: 'Aides en argent et en nature', en: 'Cash and in-kind support' },
  sidesNote: {
    fr: 'Bénéficiaires d’un apport en nature au {day}. En argent : montant des aides attribuées au même SIRET d’après le grand livre, annulations déduites. En nature : valeur estimée des apports ci-dessous, hors contre-passations.',
    en: 'Recipients of in-kind contributions as of {day}. “In cash” is the amount awarded to their SIRET in the ledger, less cancellations. “In kind” is the estimated value of the contributions below, excluding reversals.',
  },
  cash: { fr: 'En argent', en: 'In cash' },
  kind: { fr: 'En nature', en: 'In kind' },
  partly: {
    fr: '{amount}, sans compter {text} dont la valeur n’est pas connue',
    en: '{amount}, excluding {text} of unknown value',
  },
  one: { fr: 'apport', en: 'contribution' },
  many: { fr: 'apports', en: 'contributions' },
  book: { fr: 'Liste des apports', en: 'List of contributions' },
  none: {
    fr: 'Aucun apport en nature enregistré.',
    en: 'No in-kind contributions recorded.',
  },
  what: { fr: 'Apport', en: 'Contribution' },
  giver: { fr: 'Apporteur', en: 'Contributor' },
  giverSiret: { fr: 'SIRET de l’apporteur', en: 'Contributor’s SIRET' },
  beneficiarySiret: { fr: 'SIRET du bénéficiaire', en: 'Beneficiary’s SIRET' },
  beneficiaryRna: { fr: 'Numéro RNA du bénéficiaire', en: 'Beneficiary’s RNA number' },
  rnaHint: {
    fr: 'Pour une association sans SIRET : ce numéro suffit à l’export SCDL.',
    en: 'For an association without a SIRET: this number is enough for the SCDL export.',
  },
  quantity: { fr: 'Quantité', en: 'Quantity' },
  unit: { fr: 'Unité', en: 'Unit' },
  unitHint: {
    fr: 'Par exemple : m² pendant un an, jours de travail.',
    en: 'For example: m² for a year, days of work.',
  },
  value: { fr: 'Valeur estimée', en: 'Estimated value' },
  valueHint: {
    fr: 'En euros. Laissez vide si elle n’est pas connue.',
    en: 'In euros. Leave blank if it is not known.',
  },
  unknown: { fr: 'valeur non connue', en: 'value not known' },
  method: { fr: 'Méthode d’estimation', en: 'Valuation method' },
  methodHint: {
    fr: 'Obligatoire dès qu’une valeur est donnée.',
    en: 'Required if you enter a value.',
  },
  evidence: { fr: 'Acte et preuve', en: 'Decision and evidence' },
  evidenceHint: {
    fr: 'Indiquez une adresse web ou joignez un fichier comme preuve.',
    en: 'Enter a link or attach a file as evidence.',
  },
  url: { fr: 'Lien vers la preuve', en: 'Link to the evidence' },
  files: { fr: 'Fichiers de preuve', en: 'Evidence files' },
  filesHint: {
    fr: 'PDF, PNG ou JPEG ; 5 fichiers de 10 Mo au plus.',
    en: 'PDF, PNG or JPEG. Up to 5 files of 10 MB each.',
  },
  kept: { fr: 'Preuve conservée pour les auditeurs', en: 'Evidence kept for auditors' },
  award: { fr: 'Attribution liée', en: 'Related award' },
  findAward: { fr: 'Chercher l’attribution liée', en: 'Find the related award' },
  findAwardHint: {
    fr: 'La liste affiche 100 attributions au plus. Pour en trouver une autre, cherchez par bénéficiaire, titre ou SIRET.',
    en: 'The list shows up to 100 awards. To find another, search by beneficiary, title or SIRET.',
  },
  find: { fr: 'Chercher', en: 'Search' },
  books: { fr: 'Comptes', en: 'Accounts' },
  real: { fr: 'Comptes réels', en: 'Real accounts' },
  rehearsal: { fr: 'Comptes d’essai', en: 'Test accounts' },
  add: { fr: 'Inscrire un apport', en: 'Record a contribution' },
  addLead: {
    fr: 'Tout sera public, sauf les fichiers, réservés à l’opérateur, à la direction du programme et aux auditeurs.',
    en: 'Everything will be public except the files, which only the operator, the programme office and auditors can see.',
  },
  reverse: { fr: 'Contre-passer', en: 'Reverse' },
  reverseTitle: { fr: 'Contre-passer un apport', en: 'Reverse a contribution' },
  reverseLead: {
    fr: '« {text} » restera visible avec votre motif, mais sera exclu des totaux.',
    en: '“{text}” will stay visible with your reason, but will be excluded from totals.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  reversed: { fr: 'Contre-passé le {day} : {text}', en: 'Reversed on {day}: {text}' },
  promises: { fr: 'Apports promis, non chiffrés', en: 'Pledged contributions with no stated amount' },
  promisesLead: {
    fr: 'Ces engagements proviennent de sources publiées. Comme ils n’ont pas de montant, ils ne figurent ni dans les totaux ni dans les exports comptables.',
    en: 'These commitments come from published sources. As they have no amount, they are not included in totals or accounting exports.',
  },
} as const;

export type InKindRefusal = keyof typeof inKindRefusals;
export const inKindRefusals = {
  QUANTITY_INVALID: {
    fr: 'Saisissez un nombre supérieur à zéro, avec deux décimales au plus.',
    en: 'Enter a number above zero, with no more than two decimal places.',
  },
  METHOD_REQUIRED: {
    fr: 'Indiquez comment cette valeur a été estimée.',
    en: 'Explain how this value was estimated.',
  },
  EVIDENCE_REQUIRED: {
    fr: 'Saisissez un lien vers la preuve, ou joignez un fichier.',
    en: 'Enter a link to the evidence, or attach a file.',
  },
  RNA_INVALID: { fr: 'Saisissez un W suivi de 9 chiffres.', en: 'Enter a W followed by 9 digits.' },
  URL_INVALID: {
    fr: 'Saisissez une adresse qui commence par https://.',
    en: 'Enter a link that starts with https://.',
  },
  OTHER_AWARD: {
    fr: 'Cette attribution concerne un autre SIRET, ou n’est pas dans les mêmes comptes (réels ou d’essai).',
    en: 'This award is for another SIRET, or is not in the same accounts (real or test).',
  },
  IN_KIND_REVERSED: { fr: 'Cet apport est déjà contre-passé.', en: 'This contribution is already reversed.' },
} as const;
