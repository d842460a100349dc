/** Who examines what: the proposal, what the office fixes by hand, what is entrusted. */
export const assignmentWords = {
  title: { fr: 'Répartition', en: 'Assignment' },
  lead: {
    fr: 'Le calcul propose, vous décidez. Rien n’est confié avant que vous l’ayez lu.',
    en: 'The computing proposes, you decide. Nothing is entrusted before you have read it.',
  },
  costs: {
    fr: 'Le coût d’un couple : 4 par compétence demandée que l’expert n’a pas, 3 s’il est de la même région ou si sa région n’est pas connue. Moins il est élevé, mieux le dossier est servi.',
    en: 'The cost of a pair: 4 for each expertise asked for that the expert lacks, 3 if they are of the same region or if theirs is not known. The lower, the better served the dossier.',
  },
  needBoth: {
    fr: 'Il faut au moins un dossier en séance et un expert qui a dit oui.',
    en: 'At least one dossier on the session and one expert who said yes are needed.',
  },
  terms: { fr: 'Règles du calcul', en: 'Rules of the computing' },
  reviews: { fr: 'Avis par dossier', en: 'Opinions per dossier' },
  min: { fr: 'Minimum par expert', en: 'Minimum per expert' },
  max: { fr: 'Maximum par expert', en: 'Maximum per expert' },
  objective: { fr: 'But', en: 'Aim' },
  fair: {
    fr: 'Équité : le dossier le moins bien servi d’abord',
    en: 'Fairness: the worst-served dossier first',
  },
  cost: { fr: 'Total : le moindre coût en tout', en: 'Total: the least cost overall' },
  seed: { fr: 'Graine du hasard', en: 'Seed of chance' },
  seedHint: {
    fr: 'Départage les ex æquo. La même graine donne la même répartition.',
    en: 'Settles ties. The same seed gives the same assignment.',
  },
  compute: { fr: 'Proposer', en: 'Propose' },
  proposal: { fr: 'Proposition', en: 'Proposal' },
  sum: {
    fr: (cost: number, worst: number) => `Coût total ${cost} ; dossier le moins bien servi : ${worst}.`,
    en: (cost: number, worst: number) => `Total cost ${cost}; worst-served dossier: ${worst}.`,
  },
  proven: {
    fr: 'Aucune autre répartition ne fait mieux avec ces règles.',
    en: 'No other assignment does better under these rules.',
  },
  notProven: {
    fr: 'Une répartition un peu meilleure existe peut-être : toutes n’ont pas pu être essayées.',
    en: 'A slightly better assignment may exist: not all could be tried.',
  },
  apart: {
    fr: 'Aucun expert ne relie ces groupes de dossiers : leurs notes ne pourront pas être calées ensemble. Augmentez les avis par dossier, ou fixez un couple qui les relie.',
    en: 'No expert links these groups of dossiers: their scores cannot be calibrated together. Raise the opinions per dossier, or fix a pair that links them.',
  },
  impossible: { fr: 'Répartition impossible', en: 'Impossible assignment' },
  dossier: { fr: 'Dossier', en: 'Dossier' },
  expert: { fr: 'Expert', en: 'Expert' },
  why: { fr: 'Pourquoi', en: 'Why' },
  standing: { fr: 'Statut', en: 'Standing' },
  kept: { fr: 'Déjà confié', en: 'Already entrusted' },
  by_hand: { fr: 'Fixé à la main', en: 'Fixed by hand' },
  chosen: { fr: 'Nouveau', en: 'New' },
  apply: { fr: 'Confier ces dossiers', en: 'Entrust these dossiers' },
  applyMeans: {
    fr: 'Chaque expert concerné le voit dans son espace.',
    en: 'Each expert concerned sees it in their workspace.',
  },
  allKept: { fr: 'Tout est déjà confié.', en: 'Everything is already entrusted.' },
  hand: { fr: 'Fixer un couple à la main', en: 'Fix a pair by hand' },
  handLead: {
    fr: 'Le calcul se fait autour. Un conflit d’intérêts est plus fort que ce choix.',
    en: 'The computing works around it. A conflict of interest is stronger than this choice.',
  },
  choice: { fr: 'Choix', en: 'Choice' },
  taken: { fr: 'Confier ce dossier à cet expert', en: 'Entrust this dossier to this expert' },
  barred: { fr: 'Ne pas le lui confier', en: 'Do not entrust it to them' },
  fix: { fr: 'Fixer', en: 'Fix' },
  leave: { fr: 'Laisser au calcul', en: 'Leave to the computing' },
  reason: { fr: 'Motif', en: 'Reason' },
  now: { fr: 'Ce qui est confié', en: 'What is entrusted' },
  nothing: { fr: 'Rien n’est encore confié.', en: 'Nothing is entrusted yet.' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  withdrawNow: { fr: 'Retirer ce dossier à cet expert', en: 'Withdraw this dossier from this expert' },
  withdrawAll: { fr: 'Tout retirer', en: 'Withdraw everything' },
  withdrawAllNow: { fr: 'Retirer toute la répartition', en: 'Withdraw the whole assignment' },
  withdrawMeans: {
    fr: 'Les avis déjà écrits sont gardés et ne comptent plus.',
    en: 'Opinions already written are kept and no longer count.',
  },
  act: { fr: 'Action', en: 'Action' },
} as const;

export const assignmentRefusals = {
  PROPOSAL_CHANGED: {
    fr: 'Un conflit, un expert ou un choix a changé depuis : voici la nouvelle proposition, relisez-la.',
    en: 'A conflict, an expert or a choice changed since: here is the new proposal, read it again.',
  },
  NOT_POSSIBLE: {
    fr: 'Cette répartition n’est plus possible : la raison est dessous.',
    en: 'This assignment is no longer possible: the reason is below.',
  },
  NOTHING_NEW: { fr: 'Tout est déjà confié.', en: 'Everything is already entrusted.' },
  PAIR_IN_CONFLICT: {
    fr: 'Un conflit d’intérêts sépare cet expert de ce dossier.',
    en: 'A conflict of interest keeps this expert from this dossier.',
  },
  PAIR_CHOSEN: { fr: 'Ce couple est déjà fixé.', en: 'This pair is already fixed.' },
  PAIR_ENTRUSTED: {
    fr: 'Ce dossier est déjà confié à cet expert : retirez-le-lui d’abord si vous voulez l’écarter.',
    en: 'This dossier is already entrusted to this expert: withdraw it first if you want to bar them.',
  },
} as const;
