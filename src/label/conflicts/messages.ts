/** The conflicts of a session, for the office; and what an expert or a candidate declares. */
export const conflictWords = {
  title: { fr: 'Conflits d’intérêts', en: 'Conflicts of interest' },
  lead: {
    fr: 'Un expert en conflit ne voit ni le dossier, ni ses avis, ni son absence. Un conflit trouvé reste jusqu’à ce que la Mission le lève.',
    en: 'An expert in conflict sees neither the dossier, nor its opinions, nor its absence. A conflict once found stays until the programme office lifts it.',
  },
  recompute: { fr: 'Chercher à nouveau', en: 'Look again' },
  recomputeMeans: {
    fr: 'La recherche se fait seule à chaque profil, dossier ou invitation. Relancez-la après une correction faite ailleurs.',
    en: 'The search runs by itself at each profile, dossier or invitation. Run it again after a correction made elsewhere.',
  },
  none: { fr: 'Aucun conflit en vigueur', en: 'No conflict in force' },
  noneHint: {
    fr: 'Rien de ce qui est connu des experts et des dossiers ne les lie.',
    en: 'Nothing known of the experts and the dossiers ties them.',
  },
  unknownPlace: {
    fr: (titles: string) => `Territoire ou SIREN non connu, conflits incomplets : ${titles}.`,
    en: (titles: string) => `Territory or SIREN not known, conflicts incomplete: ${titles}.`,
  },
  proved: {
    fr: (ground: string, proof: string) => `${ground} : ${proof}`,
    en: (ground: string, proof: string) => `${ground}: ${proof}`,
  },
  names: { fr: 'nomme', en: 'names' },
  expert: { fr: 'Expert', en: 'Expert' },
  dossier: { fr: 'Dossier', en: 'Dossier' },
  origin: { fr: 'Origine', en: 'Origin' },
  why: { fr: 'Pourquoi', en: 'Why' },
  since: { fr: 'Depuis', en: 'Since' },
  act: { fr: 'Action', en: 'Action' },
  lift: { fr: 'Lever', en: 'Lift' },
  liftNow: { fr: 'Lever le conflit', en: 'Lift the conflict' },
  liftMeans: {
    fr: 'Ce dossier pourra de nouveau être confié à cet expert. Ce qui lui a été retiré ne revient pas seul.',
    en: 'This dossier may be entrusted to this expert again. What was withdrawn does not come back by itself.',
  },
  impose: { fr: 'Imposer un conflit', en: 'Impose a conflict' },
  imposeLead: {
    fr: 'Ni l’expert ni le candidat ne pourront l’enlever.',
    en: 'Neither the expert nor the candidate will be able to remove it.',
  },
  imposeNow: { fr: 'Écarter cet expert de ce dossier', en: 'Keep this expert from this dossier' },
  unmet: { fr: 'Déclarations où personne n’a été reconnu', en: 'Declarations where nobody was recognised' },
  unmetLead: {
    fr: 'Si vous reconnaissez un expert ou un dossier, imposez le conflit ci-dessus.',
    en: 'If you recognise an expert or a dossier, impose the conflict above.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
} as const;

export const conflictRefusals = {
  STILL_FOUND: {
    fr: 'Le calcul trouve encore ce conflit : corrigez d’abord le profil ou le dossier qui le cause.',
    en: 'Computing still finds this conflict: first correct the profile or the dossier that causes it.',
  },
  ALREADY_ENDED: { fr: 'C’est déjà fini.', en: 'It has already ended.' },
  PAIR_REQUIRED: { fr: 'Choisissez un expert et un dossier.', en: 'Choose an expert and a dossier.' },
} as const;

/** A declaration, by either side: neither knows whom it meets. */
export const declarationWords = {
  challenge: { fr: 'Récuser un expert', en: 'Challenge an expert' },
  challengeLead: {
    fr: 'Une personne ou une organisation ne devrait pas juger votre candidature ? Nommez-la et dites pourquoi. La composition du comité n’est pas publiée : vous ne saurez pas si elle y siège, et elle ne saura pas que vous l’avez nommée.',
    en: 'Should a person or an organisation not judge your candidature? Name them and say why. Who sits on the committee is not published: you will not know whether they do, and they will not know that you named them.',
  },
  challengeNamed: { fr: 'Personne ou organisation', en: 'Person or organisation' },
  tie: { fr: 'Déclarer un conflit d’intérêts', en: 'Declare a conflict of interest' },
  tieLead: {
    fr: 'Quelque chose vous lie à un territoire ou à une organisation candidate ? Nommez-la, même si rien ne vous est confié.',
    en: 'Does something tie you to a territory or to a candidate organisation? Name it, even if nothing is entrusted to you.',
  },
  tieNamed: { fr: 'Organisation ou candidature', en: 'Organisation or candidature' },
  siren: { fr: 'SIREN', en: 'SIREN' },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonWhy: {
    fr: 'Lu par la Mission seule, pour juger du conflit.',
    en: 'Read by the programme office alone, to judge the conflict.',
  },
  declare: { fr: 'Déclarer', en: 'Declare' },
  declared: { fr: 'Ce qui est déclaré', en: 'What is declared' },
  noneDeclared: { fr: 'Rien n’est déclaré.', en: 'Nothing is declared.' },
  since: { fr: (day: string) => `depuis le ${day}`, en: (day: string) => `since ${day}` },
  endedOn: { fr: (day: string) => `reprise le ${day}`, en: (day: string) => `taken back on ${day}` },
  takeBack: { fr: 'Reprendre', en: 'Take back' },
  takeBackNow: { fr: 'Reprendre la déclaration', en: 'Take the declaration back' },
  takeBackMeans: {
    fr: 'Ce que la Mission ou le calcul a trouvé de son côté reste.',
    en: 'What the programme office or the computing found by itself stays.',
  },
} as const;

export const declarationRefusals = {
  NAMED_REQUIRED: { fr: 'Dites de qui il s’agit.', en: 'Say who it is.' },
  ALREADY_DECLARED: { fr: 'C’est déjà déclaré.', en: 'It is already declared.' },
  ALREADY_ENDED: { fr: 'Cette déclaration est déjà reprise.', en: 'This declaration is already taken back.' },
} as const;
