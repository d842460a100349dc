/** Who examines what: the proposal, what the office fixes by hand, what is entrusted. */
export const assignmentWords = {
  title: { fr: 'Répartition', en: 'Assignment' },
  lead: {
    fr: 'Choisissez les experts de chaque dossier, ou validez la répartition que Totem propose plus bas.',
    en: 'Choose the experts for each application, or confirm what Totem suggests further down.',
  },
  costs: {
    fr: 'Totem compte 4 points d’écart par compétence qui manque à un expert, et 3 s’il est de la même région que le dossier ou si sa région n’est pas connue. Moins il y a de points, mieux c’est.',
    en: 'Totem counts 4 mismatch points for each skill that an expert lacks, and 3 if the expert is from the same region as the application or their region is not known. Fewer points are better.',
  },
  needBoth: {
    fr: 'Ajoutez au moins un dossier à la séance et attendez qu’un expert accepte l’invitation.',
    en: 'The meeting needs at least one application and one expert who has accepted the invitation.',
  },
  terms: { fr: 'Paramètres du calcul', en: 'Calculation settings' },
  sharing: { fr: 'Qui lit quoi', en: 'Who reads what' },
  spread: { fr: 'Répartir les dossiers entre les experts', en: 'Spread the applications among the experts' },
  everybody: { fr: 'Tous les experts lisent tous les dossiers', en: 'Everybody reads everything' },
  reviews: { fr: 'Avis par dossier', en: 'Reviews per application' },
  min: { fr: 'Minimum par expert', en: 'Minimum per expert' },
  max: { fr: 'Maximum par expert', en: 'Maximum per expert' },
  loadHint: {
    fr: (used: number) => `Laissez vide pour équilibrer la charge. Valeur utilisée : ${used}.`,
    en: (used: number) => `Leave blank to share the load evenly. Value used: ${used}.`,
  },
  objective: { fr: 'Objectif', en: 'Goal' },
  fair: {
    fr: 'Équité : traiter en priorité le dossier dont les experts sont les moins adaptés',
    en: 'Fairness: give priority to the application with the least suitable experts',
  },
  cost: {
    fr: 'Ensemble : choisir les experts les mieux adaptés en moyenne',
    en: 'Overall: choose the experts who are most suitable on average',
  },
  seed: { fr: 'Numéro du tirage au sort', en: 'Random draw number' },
  seedHint: {
    fr: 'Sert à départager les ex æquo. Le même numéro donne la même répartition.',
    en: 'Used to break ties. The same number gives the same assignment.',
  },
  compute: { fr: 'Recalculer', en: 'Recalculate' },
  proposal: { fr: 'Proposition', en: 'Proposal' },
  sum: {
    fr: (cost: number, worst: number) =>
      `Points d’écart entre les experts et les dossiers : ${cost} en tout, ${worst} au plus pour un dossier.`,
    en: (cost: number, worst: number) =>
      `Mismatch points between experts and applications: ${cost} in all, at most ${worst} for one application.`,
  },
  proven: {
    fr: 'C’est la meilleure répartition avec ces paramètres.',
    en: 'This is the best assignment with these settings.',
  },
  notProven: {
    fr: 'Une répartition un peu meilleure existe peut-être : toutes n’ont pas pu être essayées.',
    en: 'A slightly better assignment may exist, because not every combination could be tested.',
  },
  apart: {
    fr: 'Ces groupes de dossiers n’ont aucun expert en commun : leurs notes ne seront pas comparables. Augmentez le nombre d’avis par dossier, ou affectez un même expert à plusieurs groupes.',
    en: 'These groups of applications have no expert in common, so their scores cannot be compared. Increase the reviews per application, or assign one expert to several groups.',
  },
  tooFewExperts: {
    fr: 'Il manque des experts pour ces dossiers. Vous pouvez en inviter d’autres et compléter la répartition plus tard.',
    en: 'These applications are short of experts. You can invite others and complete the assignment later.',
  },
  fewerReviews: {
    fr: (given: number, asked: number): string => `Avis possibles : ${given} sur ${asked}.`,
    en: (given: number, asked: number): string => `Reviews possible: ${given} of ${asked}.`,
  },
  missingSkills: {
    fr: (names: string): string => `Compétences manquantes : ${names}.`,
    en: (names: string): string => `Missing skills: ${names}.`,
  },
  impossible: { fr: 'Répartition impossible', en: 'No assignment is possible' },
  dossier: { fr: 'Dossier', en: 'Application' },
  expert: { fr: 'Expert', en: 'Expert' },
  why: { fr: 'Explication', en: 'Explanation' },
  standing: { fr: 'Statut', en: 'Status' },
  kept: { fr: 'Déjà confié', en: 'Already assigned' },
  by_hand: { fr: 'Choix manuel', en: 'Chosen manually' },
  chosen: { fr: 'Nouveau', en: 'New' },
  apply: { fr: 'Confier ces dossiers', en: 'Assign these applications' },
  applyMeans: {
    fr: 'Chaque expert retrouvera ses dossiers dans son espace.',
    en: 'Each expert will find their applications in their workspace.',
  },
  allKept: { fr: 'Tous les dossiers sont déjà confiés.', en: 'All applications are already assigned.' },
  hand: { fr: 'Affecter ou exclure un expert', en: 'Assign or exclude an expert' },
  handLead: {
    fr: 'Totem applique vos choix lors de la répartition, sauf en cas de conflit d’intérêts.',
    en: 'Totem applies your choices when it assigns experts, unless there is a conflict of interest.',
  },
  choice: { fr: 'Choix', en: 'Choice' },
  taken: { fr: 'Confier ce dossier à cet expert', en: 'Assign this application to this expert' },
  barred: {
    fr: 'Ne pas confier ce dossier à cet expert',
    en: 'Do not assign this application to this expert',
  },
  fix: { fr: 'Enregistrer ce choix', en: 'Save this choice' },
  leave: { fr: 'Annuler ce choix', en: 'Undo this choice' },
  reason: { fr: 'Motif', en: 'Reason' },
  now: { fr: 'Dossiers confiés', en: 'Assigned applications' },
  nothing: { fr: 'Aucun dossier n’est encore confié.', en: 'No application is assigned yet.' },
  withdraw: { fr: 'Retirer', en: 'Remove' },
  withdrawNow: { fr: 'Retirer ce dossier à cet expert', en: 'Remove this assignment' },
  withdrawAll: { fr: 'Tout retirer', en: 'Remove all' },
  withdrawAllNow: { fr: 'Retirer toute la répartition', en: 'Remove all assignments' },
  withdrawMeans: {
    fr: 'Les avis déjà rédigés sont conservés, mais ne sont plus pris en compte.',
    en: 'Reviews already written are kept, but no longer count.',
  },
  act: { fr: 'Action', en: 'Action' },
} as const;

export const assignmentRefusals = {
  PROPOSAL_CHANGED: {
    fr: 'Un conflit, un expert ou un choix a changé. Vérifiez la nouvelle proposition.',
    en: 'A conflict of interest, an expert or a manual choice has changed. Check the new proposal.',
  },
  NOT_POSSIBLE: {
    fr: 'Cette répartition n’est plus possible. La raison est indiquée sur cette page.',
    en: 'This assignment is no longer possible. The reason is shown on this page.',
  },
  NOTHING_NEW: { fr: 'Tous les dossiers sont déjà confiés.', en: 'All applications are already assigned.' },
  PAIR_IN_CONFLICT: {
    fr: 'Cet expert a un conflit d’intérêts avec ce dossier.',
    en: 'This expert has a conflict of interest with this application.',
  },
  PAIR_CHOSEN: {
    fr: 'Un choix existe déjà pour cet expert et ce dossier.',
    en: 'A manual choice already exists for this expert and this application.',
  },
  PAIR_ENTRUSTED: {
    fr: 'Ce dossier est déjà confié à cet expert. Retirez cette affectation avant d’exclure l’expert.',
    en: 'This application is already assigned to this expert. Remove the assignment before excluding them.',
  },
} as const;
