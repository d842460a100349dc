/** What the office reads: its list, the desk of a file, the acts it does there. Requests have their own words (`examination/messages.ts`). */
export const instructionWords = {
  summaries: { fr: 'Synthèses en attente de réponse', en: 'Summaries awaiting a reply' },
  summaryReceived: { fr: (day: string) => `reçue le ${day}`, en: (day: string) => `received on ${day}` },
  title: { fr: 'L’instruction', en: 'Review' },
  lead: {
    fr: 'Les dossiers déposés, avec leur état et la prochaine étape.',
    en: 'Submitted applications, with their status and next step.',
  },
  state: { fr: 'État', en: 'Status' },
  contact: { fr: 'Interlocuteur', en: 'Contact' },
  mine: { fr: 'Mes dossiers', en: 'My applications' },
  nobody: { fr: 'Sans interlocuteur', en: 'No contact' },
  thisPerson: { fr: 'Interlocuteur sélectionné', en: 'Selected contact' },
  lateOnly: { fr: 'En retard seulement', en: 'Overdue only' },
  count: {
    fr: (count: string, many: boolean) => `${count} ${many ? 'dossiers' : 'dossier'}`,
    en: (count: string, many: boolean) => `${count} ${many ? 'applications' : 'application'}`,
  },
  none: { fr: 'Aucun dossier', en: 'No applications' },
  noneHint: {
    fr: 'Un dossier apparaît ici dès son dépôt. Si des filtres sont actifs, retirez-les.',
    en: 'Applications appear here once they are submitted. If you have set any filters, try clearing them.',
  },
  seeCalls: { fr: 'Voir les appels', en: 'See the calls' },
  sinceHead: { fr: 'Depuis le', en: 'Since' },
  dueOn: { fr: 'Échéance', en: 'Due date' },
  file: { fr: 'Dossier', en: 'Application' },
  since: { fr: (day: string) => `depuis le ${day}`, en: (day: string) => `since ${day}` },
  sinceUnknown: { fr: 'date non connue', en: 'date not known' },
  noContact: { fr: 'pas encore nommé', en: 'not assigned yet' },
  erased: { fr: 'compte supprimé', en: 'deleted account' },
  expected: { fr: 'Prochaine étape', en: 'Next step' },
  open: { fr: 'Demandes ouvertes', en: 'Open requests' },
  // The desk of one file.
  desk: { fr: 'Vue d’ensemble', en: 'Overview' },
  checks: { fr: 'Instruction', en: 'Checks and requests' },
  completeness: { fr: 'Vérification du dossier', en: 'Application check' },
  requests: { fr: 'Demandes', en: 'Requests' },
  waivers: { fr: 'Points non exigés', en: 'Items not required' },
  visits: { fr: 'Visites', en: 'Visits' },
  proposal: { fr: 'Présentation au comité', en: 'Send to the committee' },
  decision: { fr: 'Décision', en: 'Decision' },
  audit: { fr: 'Bilan du label', en: 'Label audit' },
  label: { fr: 'Renouvellement du label', en: 'Label renewal' },
  publicPage: { fr: 'Page publique', en: 'Public page' },
  toDecide: { fr: 'Passer à la décision', en: 'Go to the decision' },
  toCheck: { fr: 'Vérifier si le dossier est complet', en: 'Check that the application is complete' },
  toAsk: { fr: 'Adresser une demande', en: 'Send a request' },
  toWaive: { fr: 'Ne pas exiger un point', en: 'Stop requiring an item' },
  toVisit: { fr: 'Préparer une visite', en: 'Plan a visit' },
  seeOpenRequests: { fr: 'Voir les demandes à clore', en: 'See the requests to close' },
  toPropose: { fr: 'Présenter au comité', en: 'Send to the committee' },
  facts: { fr: 'En bref', en: 'At a glance' },
  carrier: { fr: 'Porteur', en: 'Lead organisation' },
  unknown: { fr: 'non connu', en: 'not known' },
  changeContact: { fr: 'Confier à quelqu’un d’autre', en: 'Assign to someone else' },
  entrust: { fr: 'Confier le dossier', en: 'Assign the application' },
  entrustSelected: { fr: 'Confier les dossiers', en: 'Assign the applications' },
  chooseContact: { fr: 'Choisir une personne', en: 'Choose a person' },
  // Completeness.
  checkLead: {
    fr: 'Si le dossier est complet, désignez un interlocuteur pour commencer l’instruction. Sinon, envoyez à l’équipe la liste des éléments manquants.',
    en: 'If the application is complete, assign a contact person to work on it with the team. If not, send the team the list of missing items.',
  },
  contactHint: {
    fr: 'L’équipe saura à qui s’adresser pendant toute l’instruction.',
    en: 'This person will be the team’s contact throughout the review.',
  },
  readVersion: {
    fr: (number: number) => `Lire la version ${number}`,
    en: (number: number) => `Read version ${number}`,
  },
  // Waivers.
  waiverLead: {
    fr: 'Vous pouvez permettre à l’équipe de ne pas remplir un point du dossier. Cette décision est publique et affichée à côté de ce point.',
    en: 'You can let the team skip an item in the application. This decision is public, and is shown next to the item.',
  },
  noWaiver: { fr: 'Tous les points sont exigés.', en: 'Every item is required.' },
  item: { fr: 'Point du dossier', en: 'Application item' },
  chooseItem: { fr: 'Choisir un point', en: 'Choose an item' },
  why: { fr: 'Motif', en: 'Reason' },
  whyEnglish: { fr: 'Motif en anglais', en: 'Reason in English' },
  basis: { fr: 'Acte de référence', en: 'Reference document' },
  basisHint: {
    fr: 'Par exemple : courrier de la direction du programme du 12 juin 2026.',
    en: 'For example: programme office letter of 12 June 2026.',
  },
  waive: { fr: 'Ne pas exiger ce point', en: 'Stop requiring this item' },
  // Before the jury.
  proposeLead: {
    fr: 'Le comité lira la dernière version déposée. L’équipe ne pourra pas en déposer d’autre avant l’avis du comité.',
    en: 'The committee will read the latest submitted version. The team cannot submit another until the committee has given its opinion.',
  },
  propose: { fr: 'Présenter ce dossier au comité', en: 'Send this application to the committee' },
  // What the history says to everybody.
  acceptedBasis: {
    fr: 'Le dossier est complet ; un interlocuteur suit la candidature.',
    en: 'The application is complete and a contact has been assigned.',
  },
  refusedBasis: {
    fr: 'L’équipe a reçu la liste des éléments manquants.',
    en: 'The team received the list of missing items.',
  },
  askedBasis: {
    fr: 'La direction du programme interroge l’équipe.',
    en: 'The programme office sent a request to the team.',
  },
  answeredBasis: { fr: 'L’équipe a répondu.', en: 'The team has answered.' },
  waivedBasis: {
    fr: (name: string) => `L’équipe n’a pas à fournir ce point : « ${name} ».`,
    en: (name: string) => `The team does not need to provide this item: “${name}”.`,
  },
  proposedBasis: {
    fr: (number: number) => `La version ${number} du dossier est présentée au comité.`,
    en: (number: number) => `Version ${number} of the application was sent to the committee.`,
  },
  withdrawnBasis: { fr: 'L’équipe retire sa candidature.', en: 'The team withdrew its application.' },
} as const;

/** Why an act of the instruction is refused, by code. */
export const instructionRefusals = {
  NEWER_VERSION: {
    fr: 'L’équipe a déposé une nouvelle version entre-temps. Lisez-la avant de présenter le dossier.',
    en: 'The team has submitted a new version in the meantime. Read it before sending the application to the committee.',
  },
  NOT_NOW: {
    fr: 'Cette action n’est pas possible dans l’état actuel du dossier.',
    en: 'This action is not available at this stage of the application.',
  },
  CONTACT_REQUIRED: {
    fr: 'Choisissez un interlocuteur.',
    en: 'Choose a contact.',
  },
  CONTACT_NOT_OF_OFFICE: {
    fr: 'Cette personne n’a pas de rôle à la direction du programme, ou fait partie de l’équipe candidate (conflit d’intérêts).',
    en: 'This person has no role in the programme office, or belongs to the applicant’s team (conflict of interest).',
  },
  SAME_CONTACT: {
    fr: 'Cette personne suit déjà ce dossier.',
    en: 'This person is already the contact for this application.',
  },
  NO_CONTACT_YET: {
    fr: 'Désignez le premier interlocuteur en déclarant le dossier complet.',
    en: 'To assign the first contact, mark the application as complete.',
  },
  ITEM_REQUIRED: { fr: 'Choisissez un point du dossier.', en: 'Choose an item from the application.' },
  ITEM_UNKNOWN: { fr: 'Ce point ne figure pas dans l’appel.', en: 'This item is not in the call.' },
  ALREADY_WAIVED: { fr: 'Ce point n’est déjà plus exigé.', en: 'This item is already not required.' },
  WHY_REQUIRED: { fr: 'Saisissez le motif.', en: 'Enter the reason.' },
  BASIS_REQUIRED: {
    fr: 'Saisissez l’acte sur lequel repose cette décision.',
    en: 'Enter the document on which this decision is based.',
  },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  DUE_PAST: { fr: 'Cette date est déjà passée.', en: 'This date is in the past.' },
  REQUEST_OPEN: {
    fr: 'Une demande est encore ouverte : fermez-la d’abord.',
    en: 'A request is still open: close it first.',
  },
  VISIT_OPEN: {
    fr: 'Une visite sur place n’est pas terminée : finalisez son compte rendu, ou annulez la visite.',
    en: 'A site visit is still open. Finalise its report or cancel it.',
  },
  NOTHING_FILED: { fr: 'Aucune version n’a été déposée.', en: 'No version has been submitted.' },
} as const;
