/** What the page of one question says, its reasons and its refusals. */
export const questionWords = {
  title: {
    fr: (name: string) => `Quelle unité légale correspond à ${name} ?`,
    en: (name: string) => `Which legal unit matches ${name}?`,
  },
  kicker: { fr: 'Recherche des SIREN', en: 'SIREN matching' },
  actorTitle: { fr: 'Dans l’annuaire', en: 'In the directory' },
  candidatesTitle: {
    fr: 'Unités proposées par le répertoire Sirene',
    en: 'Possible matches in the SIRENE register',
  },
  otherNames: { fr: 'Autres noms', en: 'Other names' },
  kind: { fr: 'Type', en: 'Type' },
  place: { fr: 'Commune', en: 'Town' },
  website: { fr: 'Site', en: 'Website' },
  siren: { fr: 'SIREN renseigné', en: 'SIREN provided' },
  links: { fr: 'Liens avec d’autres organisations', en: 'Links with other organisations' },
  source: { fr: 'Source', en: 'Source' },
  unknown: { fr: 'non connu', en: 'not known' },
  none: { fr: 'aucun', en: 'none' },
  profile: { fr: 'Voir l’organisation', en: 'See the organisation' },
  candidate: {
    fr: (key: string, name: string) => `${key}. ${name}`,
    en: (key: string, name: string) => `${key}. ${name}`,
  },
  noName: { fr: 'sans dénomination connue', en: 'no known name' },
  gone: {
    fr: 'unité absente du répertoire ou non diffusible',
    en: 'no longer in the SIRENE register, or not public',
  },
  score: { fr: 'Score', en: 'Score' },
  why: { fr: 'Pourquoi', en: 'Why' },
  names: { fr: 'Sigle, noms et enseignes', en: 'Acronym, names and trade names' },
  commune: { fr: 'Commune du siège', en: 'Head office town' },
  legalForm: { fr: 'Catégorie juridique', en: 'Legal form' },
  naf: { fr: 'Activité (NAF)', en: 'Activity (NAF)' },
  state: { fr: 'État', en: 'Status' },
  active: { fr: 'active', en: 'active' },
  ceased: { fr: 'cessée', en: 'closed' },
  ceasedOn: { fr: (day: string) => `cessée le ${day}`, en: (day: string) => `closed on ${day}` },
  created: { fr: 'Création', en: 'Created' },
  bearers: { fr: 'Déjà liée à', en: 'Already linked to' },
  seeUnit: { fr: 'Voir dans le répertoire Sirene', en: 'View in the SIRENE register' },
  choose: { fr: 'Choisir un candidat', en: 'Choose a candidate' },
  accept: { fr: 'Accepter le candidat choisi', en: 'Accept the chosen candidate' },
  refuse: { fr: 'Aucun de ceux-ci', en: 'None of these' },
  notUnit: { fr: 'N’est pas une unité légale', en: 'Not a legal unit' },
  notUnitHint: {
    fr: 'pour un laboratoire, un lieu, un programme ou une marque qui n’a pas son propre SIREN.',
    en: 'for a laboratory, place, programme or brand that has no SIREN of its own.',
  },
  later: { fr: 'Plus tard', en: 'Later' },
  typedTitle: { fr: 'Une autre unité légale', en: 'Another legal unit' },
  searchReference: {
    fr: 'Chercher ce nom dans le répertoire importé',
    en: 'Search for this name in the imported SIRENE data',
  },
  typed: { fr: 'Autre SIREN', en: 'Another SIREN' },
  typedHint: {
    fr: '9 chiffres. Ce SIREN doit figurer dans les données Sirene importées, ou dans les résultats d’une recherche en ligne des dernières 24 heures.',
    en: '9 digits. The SIREN must be in the imported SIRENE data, or in online search results from the last 24 hours.',
  },
  linkTyped: { fr: 'Lier à ce SIREN', en: 'Link to this SIREN' },
  noCandidate: {
    fr: 'Le répertoire importé ne contient aucune unité de ce nom. L’organisation a peut-être un autre nom légal, n’a pas de SIREN, ou ne fait pas partie de l’extrait importé.',
    en: 'This name is not in the imported SIRENE data. The organisation may have another legal name, have no SIREN, or be outside the imported extract.',
  },
  askedOn: {
    fr: (day: string, title: string, edition: string) =>
      `Recherche faite le ${day} dans : ${title}, édition du ${edition}.`,
    en: (day: string, title: string, edition: string) =>
      `Searched on ${day} in ${title}, edition dated ${edition}.`,
  },
  next: { fr: 'Passer à la question suivante', en: 'Go to the next question' },
  back: { fr: 'Retour à la liste', en: 'Back to the list' },
  notAsked: {
    fr: 'Le SIREN de cette organisation n’a pas encore été recherché. Lancez la recherche depuis la liste.',
    en: 'No SIREN search has been run for this organisation yet. Run the search from the list.',
  },
  held: {
    fr: (who: string, hour: string) => `${who} consulte cette question depuis ${hour}.`,
    en: (who: string, hour: string) => `${who} has been looking at this question since ${hour}.`,
  },
  heldWhy: {
    fr: 'Vous pouvez passer à la question suivante. Si vous répondez tous les deux, seule la première réponse est enregistrée.',
    en: 'You can go to the next question. If you both answer, only the first answer is saved.',
  },
  answered: { fr: 'Répondu', en: 'Answered' },
  decidedBy: {
    fr: (who: string, when: string) => `Réponse donnée par ${who}, ${when}.`,
    en: (who: string, when: string) => `Answered by ${who}, ${when}.`,
  },
  decidedByRule: {
    fr: (who: string, when: string) => `Lié automatiquement lors de la recherche lancée par ${who}, ${when}.`,
    en: (who: string, when: string) => `Linked automatically during the search started by ${who}, ${when}.`,
  },
  keysTitle: { fr: 'Au clavier', en: 'Keyboard shortcuts' },
  keysOn: { fr: 'Raccourcis clavier actifs', en: 'Keyboard shortcuts on' },
  keyChoose: { fr: 'choisir le candidat', en: 'choose the candidate' },
  keyAccept: { fr: 'accepter', en: 'accept' },
  keyRefuse: { fr: 'aucun de ceux-ci', en: 'none of these' },
  keyLater: { fr: 'plus tard', en: 'later' },
  keyNotUnit: { fr: 'pas une unité légale', en: 'not a legal unit' },
  keyOr: { fr: 'ou', en: 'or' },
  keyEnter: { fr: 'Entrée', en: 'Enter' },
  keyTo: { fr: 'à', en: 'to' },

  identifier: { fr: 'même SIREN que dans l’annuaire', en: 'same SIREN as in the directory' },
  name_unlike: { fr: 'aucun nom similaire', en: 'no similar name' },
  other_name: {
    fr: (name: string) => `trouvé par son autre nom : ${name}`,
    en: (name: string) => `matched on its other name: ${name}`,
  },
  carries_another: {
    fr: (siren: string) => `l’annuaire indique un autre SIREN, absent du répertoire : ${siren}`,
    en: (siren: string) => `the directory has another SIREN, which is not in the Sirene data: ${siren}`,
  },
  undone_before: {
    fr: 'ce lien a déjà été annulé auparavant',
    en: 'someone previously undid this link',
  },
  wanted_by_others: {
    fr: 'cette unité est déjà liée ou proposée à une autre organisation',
    en: 'this SIREN is already linked to or suggested for another organisation',
  },
  heard_online: {
    fr: (day: string, state: string) => `d’après le répertoire en ligne, le ${day} : ${state}`,
    en: (day: string, state: string) => `according to the online register on ${day}: ${state}`,
  },
  stateUnknown: { fr: 'état non connu', en: 'status not known' },
  noReason: { fr: 'les motifs ne peuvent plus être affichés', en: 'reasons can no longer be shown' },
} as const;

export const answerRefusals = {
  DECIDED_MEANWHILE: {
    fr: 'Quelqu’un a répondu entre-temps. Votre réponse n’a pas été enregistrée : annulez d’abord la sienne.',
    en: 'Someone answered in the meantime. Your answer was not saved: undo theirs first.',
  },
  ASKED_AGAIN: {
    fr: 'La recherche a été relancée et les candidats ont changé. Répondez à nouveau.',
    en: 'The search was run again and the candidates have changed. Please answer again.',
  },
  NOTHING_CHOSEN: {
    fr: 'Choisissez un candidat ou saisissez un SIREN.',
    en: 'Choose a candidate or enter a SIREN.',
  },
  SIREN_KEY_WRONG: {
    fr: 'Ce SIREN n’est pas valide. Vérifiez ses 9 chiffres.',
    en: 'This SIREN is not valid. Check its 9 digits.',
  },
  NOT_IN_REFERENCE: {
    fr: 'Ce SIREN est introuvable dans les données Sirene importées et dans les recherches en ligne des dernières 24 heures. Il peut aussi s’agir du SIREN non public d’une personne physique.',
    en: 'This SIREN was not found in the imported data or in online search results from the last 24 hours. It may also be an individual’s SIREN that is not public.',
  },
  NO_CANDIDATES: {
    fr: 'Il n’y a aucun candidat à refuser. Choisissez « N’est pas une unité légale » ou « Plus tard ».',
    en: 'There is no candidate to reject. Choose "Not a legal unit" or "Later".',
  },
} as const;
