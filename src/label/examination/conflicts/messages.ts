/** The conflicts of a session, for the office; and what an expert or a candidate declares. */
export const conflictWords = {
  title: { fr: 'Conflits d’intérêts', en: 'Conflicts of interest' },
  lead: {
    fr: 'Un expert en conflit d’intérêts ne voit ni le dossier concerné ni les avis rendus sur ce dossier. Le conflit s’applique jusqu’à ce que la direction du programme le lève.',
    en: 'An expert with a conflict of interest cannot see the application or its reviews. The conflict applies until the programme office removes it.',
  },
  recompute: { fr: 'Relancer la recherche', en: 'Search again' },
  recomputeMeans: {
    fr: 'Les conflits sont recherchés automatiquement à chaque modification d’un profil, d’un dossier ou d’une invitation. Relancez la recherche si vous avez modifié d’autres données.',
    en: 'Conflicts are checked automatically when a profile, an application or an invitation changes. Search again if you have changed any other data.',
  },
  none: { fr: 'Aucun conflit en vigueur', en: 'No current conflicts' },
  noneHint: {
    fr: 'Aucun lien n’a été trouvé entre les experts et les dossiers.',
    en: 'No link was found between the experts and the applications.',
  },
  unknownPlace: {
    fr: (titles: string) =>
      `La recherche des conflits est incomplète pour ces dossiers (territoire non connu) : ${titles}.`,
    en: (titles: string) =>
      `The conflict check is incomplete for these applications (territory not known): ${titles}.`,
  },
  unknownSiren: {
    fr: (titles: string) =>
      `La recherche des conflits est incomplète pour ces dossiers (SIREN à saisir depuis la page de la séance)\u00a0: ${titles}.`,
    en: (titles: string) =>
      `The conflict check is incomplete for these applications (enter their SIREN from the meeting’s page): ${titles}.`,
  },
  unknownExpertPlace: {
    fr: (names: string) =>
      `La recherche des conflits est incomplète pour ces experts (aucun territoire dans leur profil)\u00a0: ${names}.`,
    en: (names: string) =>
      `The conflict check is incomplete for these experts (no territory in their profile): ${names}.`,
  },
  names: { fr: 'a indiqué', en: 'named' },
  expert: { fr: 'Expert', en: 'Expert' },
  dossier: { fr: 'Dossier', en: 'Application' },
  lift: { fr: 'Lever', en: 'Remove' },
  liftNow: { fr: 'Lever le conflit', en: 'Remove the conflict' },
  liftMeans: {
    fr: 'Ce dossier pourra de nouveau être confié à cet expert. Les affectations retirées ne sont pas rétablies automatiquement.',
    en: 'This application can be assigned to this expert again. Earlier assignments are not restored automatically.',
  },
  impose: { fr: 'Ajouter un conflit', en: 'Add a conflict' },
  imposeLead: {
    fr: 'Ni l’expert ni le candidat ne pourront lever ce conflit.',
    en: 'Neither the expert nor the applicant can remove this conflict.',
  },
  imposeNow: { fr: 'Écarter cet expert de ce dossier', en: 'Exclude this expert from this application' },
  unmet: {
    fr: 'Déclarations non rattachées à un expert ou à un dossier',
    en: 'Declarations not matched to an expert or an application',
  },
  unmetLead: {
    fr: 'Si vous identifiez l’expert ou le dossier visé par une déclaration, ajoutez le conflit ci-dessus.',
    en: 'If you can tell which expert or application a declaration refers to, add the conflict above.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
} as const;

export const conflictRefusals = {
  STILL_FOUND: {
    fr: 'Ce conflit est toujours détecté. Corrigez d’abord le profil ou le dossier concerné.',
    en: 'This conflict is still being detected. Correct the expert’s profile or the application first.',
  },
  ALREADY_ENDED: { fr: 'Ce conflit est déjà levé.', en: 'This conflict has already been removed.' },
  PAIR_REQUIRED: { fr: 'Choisissez un expert et un dossier.', en: 'Choose an expert and an application.' },
} as const;

/** A declaration, by either side: neither knows whom it meets. */
export const declarationWords = {
  challenge: { fr: 'Récuser un expert', en: 'Object to an expert' },
  challengeLead: {
    fr: 'Indiquez la personne ou l’organisation qui ne devrait pas évaluer votre candidature, et pourquoi. La composition du comité n’est pas publiée. Vous ne saurez pas si cette personne en fait partie, et elle ne saura pas que vous l’avez nommée.',
    en: 'Name any person or organisation that should not assess your application, and give the reason. The list of committee members is not published. You will not be told whether the person you name is a member, and they will not be told that you named them.',
  },
  challengeNamed: { fr: 'Personne ou organisation', en: 'Person or organisation' },
  tie: { fr: 'Déclarer un conflit d’intérêts', en: 'Declare a conflict of interest' },
  tieLead: {
    fr: 'Déclarez tout lien avec un territoire ou une organisation candidate, même si aucun dossier ne vous est confié.',
    en: 'Declare any link with a territory or an organisation that is applying, even if no application is assigned to you.',
  },
  tieNamed: { fr: 'Organisation ou candidature', en: 'Organisation or application' },
  siren: { fr: 'SIREN', en: 'SIREN' },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonWhy: {
    fr: 'Seule la direction du programme lit ce motif, pour évaluer le conflit.',
    en: 'Only the programme office reads this, to assess the conflict.',
  },
  declare: { fr: 'Déclarer', en: 'Declare' },
  declared: { fr: 'Vos déclarations', en: 'Your declarations' },
  noneDeclared: { fr: 'Aucune déclaration.', en: 'No declarations.' },
  since: { fr: (day: string) => `depuis le ${day}`, en: (day: string) => `since ${day}` },
  endedOn: { fr: (day: string) => `retirée le ${day}`, en: (day: string) => `withdrawn on ${day}` },
  takeBack: { fr: 'Retirer', en: 'Withdraw' },
  takeBackNow: { fr: 'Retirer la déclaration', en: 'Withdraw the declaration' },
  takeBackMeans: {
    fr: 'Les conflits ajoutés par la direction du programme ou détectés automatiquement sont maintenus.',
    en: 'Conflicts added by the programme office or detected automatically still apply.',
  },
} as const;

export const declarationRefusals = {
  NAMED_REQUIRED: { fr: 'Saisissez un nom.', en: 'Enter a name.' },
  ALREADY_DECLARED: { fr: 'Ce conflit est déjà déclaré.', en: 'This conflict has already been declared.' },
  ALREADY_ENDED: {
    fr: 'Cette déclaration est déjà retirée.',
    en: 'This declaration has already been withdrawn.',
  },
} as const;
