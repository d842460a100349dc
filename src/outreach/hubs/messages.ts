export const hubWords = {
  title: { fr: 'Les hubs à l’étranger', en: 'Hubs abroad' },
  lead: {
    fr: 'Un hub doit déposer une candidature pour obtenir le label, comme un territoire. Le statut « projet » est provisoire et ne permet pas d’utiliser le logo.',
    en: 'Hubs apply for the label in the same way as territories. The “project” status is provisional and does not allow use of the logo.',
  },
  on: { fr: 'Statuts au {day}', en: 'Status as of {day}' },
  note: {
    fr: 'D’après le registre des labels et les statuts enregistrés ici.',
    en: 'Based on the label registry and the statuses recorded here.',
  },
  none: { fr: 'Aucun hub enregistré à cette date.', en: 'No hubs are recorded as of this date.' },
  status: { fr: 'Statut', en: 'Status' },
  logo: { fr: 'Droit au logo', en: 'May use the logo' },
  yes: { fr: 'oui', en: 'yes' },
  no: { fr: 'non', en: 'no' },
  since: { fr: 'À partir de', en: 'From' },
  until: { fr: 'Date de fin', en: 'End date' },
  untilHint: {
    fr: 'Le dernier jour du statut, si l’acte le fixe.',
    en: 'The last day of the status, if the decision sets one.',
  },
  acts: { fr: 'Historique des statuts', en: 'Status history' },
  counts: { fr: 'Nombre de hubs selon les sources', en: 'Number of hubs according to sources' },
  countsNote: {
    fr: 'Ces chiffres couvrent le monde entier. Ils ne sont pas calculés à partir de la liste ci-dessus.',
    en: 'These figures are worldwide. They are not calculated from the list above.',
  },
  counted: { fr: 'Intitulé du décompte', en: 'Name of the count' },
  report: { fr: 'Ajouter un label antérieur', en: 'Add an earlier label' },
  reportLead: {
    fr: 'Enregistrez un label attribué hors de ce site, avec sa source. Pour un nouveau label, une candidature est nécessaire.',
    en: 'Record a label awarded outside this site, with its source. A new label requires an application.',
  },
  count: { fr: 'Ajouter un décompte', en: 'Add a count' },
  record: { fr: 'Enregistrer un statut', en: 'Record a status' },
} as const;

export const statusNames = {
  held: { fr: 'Labellisé', en: 'Label awarded' },
  reported: { fr: 'Labellisé, selon la source', en: 'Label awarded, according to the source' },
  suspended: { fr: 'Label suspendu', en: 'Label suspended' },
  perhaps: { fr: 'Peut-être labellisé à cette date', en: 'May have held the label on this date' },
  undated: { fr: 'Labellisé, à une date non connue', en: 'Label awarded, date not known' },
  past_term: {
    fr: 'Label expiré, sans information sur son renouvellement',
    en: 'Label expired, renewal status unknown',
  },
  project: { fr: 'Projet (provisoire)', en: 'Project (provisional)' },
  ended: { fr: 'Statut « projet » terminé', en: '“Project” status ended' },
} as const;
